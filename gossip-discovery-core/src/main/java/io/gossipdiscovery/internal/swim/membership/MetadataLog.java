package io.gossipdiscovery.internal.swim.membership;

import io.gossipdiscovery.internal.swim.message.MetadataCodec.Parts;
import io.gossipdiscovery.internal.swim.message.RecordKey;
import io.gossipdiscovery.internal.swim.message.Rumor;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Remembers which parts of one member's metadata have changed lately. With it, this node can send a
 * delta instead of the full metadata.
 */
final class MetadataLog {
    /**
     * Maximum number of metadata changes in the log. A node that is further behind gets the full
     * metadata.
     */
    static final int MAX_STEPS = 64;

    /**
     * Maximum number of {@link RecordKey}s in all logged changes together. Each key names one
     * changed instance, site link or problem. Above the limit, the oldest changes are dropped.
     */
    static final int MAX_KEYS = 1024;

    /**
     * One logged change of a member's metadata.
     *
     * @param base the metadata version before the change
     * @param isHeadChanged whether the member's labels or own instances have changed
     * @param keys the keys of the other metadata entries that were added, changed or removed. Each
     *     entry is an instance announced for another process, a site link or a problem
     */
    private record Step(long base, boolean isHeadChanged, Set<RecordKey> keys) {}

    /** The logged changes, newest first. */
    private final Deque<Step> steps = new ArrayDeque<>();

    /**
     * Caches the last result of {@link #deltaFrom}, because many members request the same delta.
     */
    private Rumor.@Nullable MetadataDelta lastDelta;

    void add(Rumor.Metadata before, byte[] after) {
        Parts was = parts(before.content());
        Parts is = parts(after);
        steps.addFirst(new Step(before.version(), !is.hasHeadOf(was), is.changedSince(was)));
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
    Rumor.@Nullable MetadataDelta deltaFrom(long base, Rumor.Metadata latest) {
        if (lastDelta != null && lastDelta.base() == base) {
            return lastDelta;
        }
        Set<RecordKey> keys = new TreeSet<>();
        boolean isHeadChanged = false;
        for (Step step : steps) {
            keys.addAll(step.keys);
            isHeadChanged |= step.isHeadChanged;
            if (step.base <= base) {
                lastDelta = parts(latest.content()).delta(latest, step.base, isHeadChanged, keys);
                return lastDelta;
            }
        }
        return null;
    }

    static Parts parts(byte[] accepted) {
        return Objects.requireNonNull(Parts.of(accepted), "stored metadata is valid");
    }
}
