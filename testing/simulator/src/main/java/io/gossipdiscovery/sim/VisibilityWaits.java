package io.gossipdiscovery.sim;

import io.gossipdiscovery.model.Visibility;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The calls of {@code awaitVisible} of one process. Checks their results against the truth. */
final class VisibilityWaits {
    private final SimWorld world;
    private final SimNode node;
    private final Map<Long, Wait> running = new HashMap<>();
    private final Map<Long, Visibility> results = new HashMap<>();
    private long lastId;

    VisibilityWaits(SimWorld world, SimNode node) {
        this.world = world;
        this.node = node;
    }

    long start() {
        long version = node.generation().metadataVersion();
        running.put(++lastId, new Wait(version, world.generations().count()));
        return lastId;
    }

    Optional<Visibility> result(long waitId) {
        return Optional.ofNullable(results.get(waitId));
    }

    void ended(long waitId, Visibility visibility) {
        Wait wait = running.remove(waitId);
        results.put(waitId, visibility);
        // After a restart, a node has lost what it had, so the numbers may differ.
        if (wait.generations == world.generations().count()) {
            world.invariants().checkVisibility(node, visibility, holders(wait.version));
        }
    }

    private int holders(long version) {
        int holders = 0;
        for (SimNode other : world.nodes()) {
            boolean hasVersion = other.metadataVersion(node.index()) >= version;
            holders += other != node && hasVersion ? 1 : 0;
        }
        return holders;
    }

    /** The version that others must have, and how many processes had started before the wait. */
    private record Wait(long version, int generations) {}
}
