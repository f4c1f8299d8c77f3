package io.gossipdiscovery.sim.history;

import io.gossipdiscovery.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All generations of all nodes, in the order in which they started. */
public final class GenerationHistory {
    private final List<List<Generation>> byNode = new ArrayList<>();
    private int count;

    public GenerationHistory(int nodes) {
        for (int i = 0; i < nodes; i++) {
            byNode.add(new ArrayList<>());
        }
    }

    public Generation start(int node, NodeId id) {
        Generation generation = new Generation(id);
        byNode.get(node).add(generation);
        count++;
        return generation;
    }

    /** Number of generations of all nodes together. */
    public int count() {
        return count;
    }

    /** Returns the generation with this id, or null if there was none. */
    public @Nullable Generation find(int node, NodeId id) {
        List<Generation> generations = byNode.get(node);
        for (int i = generations.size() - 1; i >= 0; i--) {
            if (generations.get(i).id().generation() == id.generation()) {
                return generations.get(i);
            }
        }
        return null;
    }

    /** Returns the last generation of a node that has ended, or null. */
    public @Nullable Generation lastEnded(int node) {
        List<Generation> generations = byNode.get(node);
        for (int i = generations.size() - 1; i >= 0; i--) {
            if (generations.get(i).hasEnded()) {
                return generations.get(i);
            }
        }
        return null;
    }
}
