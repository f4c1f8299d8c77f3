package io.gossipdiscovery.spring.test;

import io.gossipdiscovery.spring.internal.properties.TestIsolation;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Gives each context without {@link GossipTest} its own cluster, unless the test names one. All
 * customizers are equal, so that test classes can still share a context.
 */
record IsolationContextCustomizer() implements ContextCustomizer {
    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration merged) {
        TestIsolation.isolate(context.getEnvironment());
    }
}
