package io.gossipdiscovery.sim;

import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.sim.history.Generation;
import io.gossipdiscovery.sim.history.Views;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares what nodes of one cluster know with the truth. A node must see exactly these nodes as
 * ALIVE, and have their latest metadata. Paused nodes may be seen in any way.
 */
final class Convergence {
    private static final int MAX_DIFFERENCES = 10;

    private final SimWorld world;
    private final List<SimNode> nodes;
    private final boolean[] isExpected;

    /**
     * Creates a comparison.
     *
     * @param nodes running nodes that should know each other and nobody else
     */
    Convergence(SimWorld world, List<SimNode> nodes) {
        this.world = world;
        this.nodes = nodes;
        this.isExpected = new boolean[world.nodes().size()];
        nodes.forEach(node -> isExpected[node.index()] = true);
    }

    /**
     * Returns a node that does not know the truth, or null.
     *
     * @param first this node is compared first, as it probably still does not know the truth
     */
    @Nullable
    SimNode findDifferent(@Nullable SimNode first) {
        if (first != null && nodes.contains(first) && difference(first) != null) {
            return first;
        }
        for (SimNode node : nodes) {
            if (difference(node) != null) {
                return node;
            }
        }
        return null;
    }

    /** Returns one line for each node that does not know the truth. */
    List<String> differences() {
        List<String> differences = new ArrayList<>();
        for (SimNode node : nodes) {
            String difference = difference(node);
            if (difference != null && differences.size() < MAX_DIFFERENCES) {
                differences.add("node " + node.index() + " " + difference);
            }
        }
        return differences;
    }

    private @Nullable String difference(SimNode node) {
        for (SimNode member : world.nodes()) {
            long known = world.views().rank(node.index(), member.index());
            MemberStatus status = Views.status(known);
            boolean isPaused = member.isAlive() && !member.isRunning();
            if (isExpected[member.index()]) {
                Generation truth = member.generation();
                long right = Views.rank(truth.id().generation(), truth.incarnation(), MemberStatus.ALIVE);
                if (known != right) {
                    return difference(member, Views.text(known), Views.text(right));
                }
                long version = node.metadataVersion(member.index());
                if (version != truth.metadataVersion()) {
                    return difference(member, "metadata " + version, "metadata " + truth.metadataVersion());
                }
            } else if (!isPaused && status != null && status.isLive()) {
                return difference(member, Views.text(known), "not running");
            }
        }
        return node.viewHash() == nodes.get(0).viewHash() ? null : "has another view hash";
    }

    private static String difference(SimNode member, String known, String truth) {
        return "sees node " + member.index() + " as " + known + ", but it is " + truth;
    }
}
