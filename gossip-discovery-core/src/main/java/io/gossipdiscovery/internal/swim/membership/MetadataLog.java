package io.gossipdiscovery.internal.swim.membership;

import io.gossipdiscovery.internal.swim.message.MemberMetadata;
import io.gossipdiscovery.internal.swim.message.RecordKey;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which of one member's records have changed lately. With it, this node can send a delta
 * instead of the full metadata.
 */
final class MetadataLog {
    /** Metadata of at most this many bytes has no log, because a delta would save too little. */
    static final int SMALL_BYTES = 256;

    /**
     * Maximum number of metadata changes in the log. A node that is further behind gets the full
     * metadata.
     */
    static final int MAX_STEPS = 64;

    /**
     * Maximum number of keys in all logged changes together. Above the limit, the oldest changes
     * are dropped.
     */
    static final int MAX_KEYS = 1024;

    /**
     * One logged change of a member's metadata.
     *
     * @param base the metadata version before the change
     * @param keys the records that were added, changed or removed
     */
    private record Step(long base, List<RecordKey> keys) {}

    /** The logged changes, newest first. */
    private final Deque<Step> steps = new ArrayDeque<>();

    /**
     * Caches the last result of {@link #deltaFrom}, because many members request the same delta.
     */
    private Rumor.@Nullable MetadataDelta lastDelta;

    void add(long base, List<MemberMetadata.Difference> changes) {
        steps.addFirst(new Step(
                base, changes.stream().map(MemberMetadata.Difference::key).toList()));
        while (steps.size() > MAX_STEPS
                || steps.stream().mapToInt(step -> step.keys.size()).sum() > MAX_KEYS) {
            steps.removeLast();
        }
        lastDelta = null;
    }

    /**
     * Returns the metadata changes from version {@code base} to {@code latest}, or null if the log
     * does not reach back that far.
     */
    Rumor.@Nullable MetadataDelta deltaFrom(long base, NodeId owner, MemberMetadata latest) {
        if (lastDelta != null && lastDelta.base() == base) {
            return lastDelta;
        }
        Set<RecordKey> keys = new TreeSet<>();
        for (Step step : steps) {
            keys.addAll(step.keys);
            if (step.base <= base) {
                lastDelta = latest.toDelta(owner, step.base, keys);
                return lastDelta;
            }
        }
        return null;
    }
}
