package io.gossipdiscovery.spring.test;

import io.gossipdiscovery.test.GossipTestCluster;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/** Undoes the changes of each test method to the cluster. */
final class GossipTestExecutionListener implements TestExecutionListener {
    @Override
    public void afterTestMethod(TestContext test) {
        if (test.hasApplicationContext()) {
            ApplicationContext context = test.getApplicationContext();
            context.getBeanProvider(GossipTestCluster.class).ifAvailable(GossipTestCluster::reset);
        }
    }
}
