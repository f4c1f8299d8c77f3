package io.gossipdiscovery.bridge.internal.runtime;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.HeldInstances;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.internal.report.EndedInstance;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;

import java.util.List;

/**
 * The subset of {@link GossipDiscovery} and its diagnostics that the Eureka registry and the site
 * links use. The simulator provides its own implementation.
 */
public interface ClusterNode {
    NodeId self();

    List<Member> members();

    Catalog catalog();

    HeldInstances held();

    /** Returns whether the node is running, and has not failed. */
    boolean isWorking();

    boolean isJoining();

    boolean isIsolated();

    /** Returns whether the node has a seed that is not the node itself. */
    boolean hasOtherSeeds();

    /** Returns whether one of the seeds is not a member. */
    boolean lacksSeed();

    /** Returns the instances that were recently removed from the catalog. */
    List<Instance> endedInstances();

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
            public HeldInstances held() {
                return node.held();
            }

            @Override
            public boolean isWorking() {
                return node.isRunning() && node.diagnostics().failure().isEmpty();
            }

            @Override
            public boolean isJoining() {
                return node.diagnostics().isJoining();
            }

            @Override
            public boolean isIsolated() {
                return node.diagnostics().isIsolated();
            }

            @Override
            public boolean hasOtherSeeds() {
                return node.diagnostics().seeds().stream()
                        .anyMatch(seed -> !seed.addresses().equals(List.of(self().address())));
            }

            @Override
            public boolean lacksSeed() {
                return !node.diagnostics().explainSeeds().isEmpty();
            }

            @Override
            public List<Instance> endedInstances() {
                return node.diagnostics().endedInstances().stream()
                        .map(EndedInstance::instance)
                        .toList();
            }
        };
    }
}
