package io.gossipdiscovery.sites.internal.link;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.ExternalInstances;
import io.gossipdiscovery.diagnostics.JoinStatus;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import java.util.List;

/**
 * The subset of {@link GossipDiscovery} and its diagnostics that the site links use. The simulator
 * provides its own implementation.
 */
public interface ClusterNode {
    NodeId self();

    List<Member> members();

    Catalog catalog();

    ExternalInstances externalInstances();

    /** Returns whether the node is running, and has not failed. */
    boolean isWorking();

    JoinStatus joinStatus();

    boolean isIsolated();

    static ClusterNode of(RunningNode node) {
        return new ClusterNode() {
            @Override
            public NodeId self() {
                return node.self();
            }

            @Override
            public List<Member> members() {
                return node.members();
            }

            @Override
            public Catalog catalog() {
                return node.catalog();
            }

            @Override
            public ExternalInstances externalInstances() {
                return node.externalInstances();
            }

            @Override
            public boolean isWorking() {
                return node.isRunning() && node.diagnostics().failure().isEmpty();
            }

            @Override
            public JoinStatus joinStatus() {
                return node.diagnostics().joinStatus();
            }

            @Override
            public boolean isIsolated() {
                return node.diagnostics().isIsolated();
            }
        };
    }
}
