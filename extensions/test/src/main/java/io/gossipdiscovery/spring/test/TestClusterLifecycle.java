package io.gossipdiscovery.spring.test;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.model.Subscription;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.internal.node.SubscribingLifecycle;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.test.GossipTestCluster;
import io.gossipdiscovery.test.internal.MemoryCluster;
import io.gossipdiscovery.test.internal.MemoryNetwork;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;

/**
 * Runs the in-memory nodes that form a test cluster with the application under test, for as long as
 * the application context exists. Context startup blocks until all nodes list the same instances.
 */
final class TestClusterLifecycle extends SubscribingLifecycle implements AutoCloseable {
    private final GossipTestCluster cluster;

    TestClusterLifecycle(ClusterSpec spec, MemoryNetwork network, BeanFactory beans) {
        super(AFTER_NODE);
        cluster = new MemoryCluster(
                network, beans.getBean(NodeLifecycle.class).config(), spec.instances(), () -> application(beans));
    }

    GossipTestCluster cluster() {
        return cluster;
    }

    @Override
    protected List<Subscription> subscribe() {
        cluster.awaitConverged();
        return List.of();
    }

    @Override
    public boolean isPauseable() {
        return false;
    }

    @Override
    public void close() {
        cluster.close();
    }

    private static Stream<GossipDiscovery> application(BeanFactory beans) {
        return beans.getBean(GossipNode.class).running().stream();
    }
}
