package io.gossipdiscovery.sim.history;

import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What one generation of a node really did. What other nodes think of it is compared with this. */
public final class Generation {
    private static final long RUNNING = Long.MAX_VALUE;

    private final NodeId id;
    private final Map<Long, NodeMetadata> metadata = new HashMap<>();
    private long incarnation;
    private long metadataVersion;
    private long refutedIncarnation = -1;
    private long unreachableIncarnation = -1;
    private boolean isLeaving;
    private long endNanos = RUNNING;

    Generation(NodeId id) {
        this.id = id;
    }

    public NodeId id() {
        return id;
    }

    /** The highest incarnation so far. */
    public long incarnation() {
        return incarnation;
    }

    /** The latest metadata version, or 0 before the first. */
    public long metadataVersion() {
        return metadataVersion;
    }

    /** Returns the metadata of a version, or null if there was no such version. */
    public @Nullable NodeMetadata metadata(long version) {
        return metadata.get(version);
    }

    /** The node changed what it says about itself. */
    public void changed(Member self) {
        incarnation = Math.max(incarnation, self.incarnation());
        self.metadata().ifPresent(now -> {
            metadata.putIfAbsent(now.version(), now);
            metadataVersion = Math.max(metadataVersion, now.version());
        });
    }

    /** The node refuted a suspicion. */
    public void refuted(long newIncarnation) {
        incarnation = Math.max(incarnation, newIncarnation);
        refutedIncarnation = Math.max(refutedIncarnation, newIncarnation);
    }

    /** The highest incarnation that was taken to refute something, or -1. */
    public long refutedIncarnation() {
        return refutedIncarnation;
    }

    /** Another node suspected this incarnation while it could not reach the node. */
    public void suspectedWhileUnreachable(long suspected) {
        unreachableIncarnation = Math.max(unreachableIncarnation, suspected);
    }

    /** Whether a suspicion of this incarnation may come from a time when it was unreachable. */
    public boolean wasSuspectedWhileUnreachable(long suspected) {
        return suspected <= unreachableIncarnation;
    }

    public void leaves() {
        isLeaving = true;
    }

    public boolean isLeaving() {
        return isLeaving;
    }

    public void ended(long nowNanos) {
        endNanos = Math.min(endNanos, nowNanos);
    }

    public boolean hasEnded() {
        return endNanos != RUNNING;
    }

    public long endNanos() {
        return endNanos;
    }
}
