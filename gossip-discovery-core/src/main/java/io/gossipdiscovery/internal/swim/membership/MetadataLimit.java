package io.gossipdiscovery.internal.swim.membership;

import io.gossipdiscovery.internal.swim.message.MemberMetadata;
import io.gossipdiscovery.internal.swim.message.MetadataRecord;
import io.gossipdiscovery.internal.swim.runtime.RecordHints;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers.Timer;
import org.jspecify.annotations.Nullable;

/**
 * Limits the total memory used by members' metadata. Small metadata is always stored, so that a few
 * members with huge metadata cannot crowd out the services of the others.
 */
final class MetadataLimit {
    /** Metadata that needs at most this many heap bytes is exempt from the memory limit. */
    static final int SMALL_BYTES = 4 * 1024;

    /**
     * Maximum total memory for metadata larger than {@link #SMALL_BYTES}. At the limit, further
     * metadata of that size is ignored.
     */
    static final long MAX_BYTES = 64L << 20;

    /** Estimated heap bytes that the protocol needs for a record, excluding the record's bytes. */
    private static final int RECORD_BYTES = 100;

    /** Interval between checks whether metadata rejected for lack of memory now fits. */
    private static final long RETRY_NANOS = 60_000_000_000L;

    /** Version, hash and size of metadata that was discarded because of the memory limit. */
    record Refused(long version, long hash, int heapBytes) {}

    private final SwimContext context;
    private final MemberList members;
    private final Timer retry = new Timer();

    MetadataLimit(SwimContext context, MemberList members) {
        this.context = context;
        this.members = members;
    }

    /**
     * Estimates the heap bytes that a member's next metadata needs, by correcting the estimate for
     * its current metadata.
     */
    static int heapBytes(TrackedMember member, MemberMetadata next, RecordHints hints) {
        int bytes = member.heapBytes();
        for (MemberMetadata.Difference change : next.changesSince(member.metadata())) {
            bytes += heapBytes(change.after(), hints) - heapBytes(change.before(), hints);
        }
        return bytes;
    }

    private static int heapBytes(@Nullable MetadataRecord record, RecordHints hints) {
        return record == null ? 0 : RECORD_BYTES + record.size() + hints.decodedBytes(record);
    }

    /** Returns how much of the limit a member's metadata uses. Small metadata uses none. */
    static int counted(int heapBytes) {
        return heapBytes <= SMALL_BYTES ? 0 : heapBytes;
    }

    /**
     * Returns whether metadata of this size can replace the member's current metadata. If memory is
     * short, first frees the large metadata of DEAD and LEFT members.
     */
    boolean hasRoom(TrackedMember member, int heapBytes) {
        if (fits(member, heapBytes)) {
            return true;
        }
        dropMetadataOfDeadMembers();
        return fits(member, heapBytes);
    }

    private boolean fits(TrackedMember member, int heapBytes) {
        int moreBytes = counted(heapBytes) - counted(member.heapBytes());
        return moreBytes <= 0 || moreBytes <= freeBytes();
    }

    private long freeBytes() {
        return MAX_BYTES - members.limitedBytes;
    }

    /**
     * Frees memory by dropping the metadata of DEAD and LEFT members. It is fetched again if the
     * member returns. Small metadata is kept, because it does not count against the memory limit.
     */
    private void dropMetadataOfDeadMembers() {
        for (TrackedMember member : members.all()) {
            if (!member.isLive() && counted(member.heapBytes()) > 0) {
                members.update(member, null, false, member::dropMetadata);
            }
        }
    }

    /**
     * Records that a member's metadata was discarded for lack of memory, so that it is not
     * requested again until there is room for it.
     */
    void refuse(TrackedMember member, Refused refused) {
        members.update(member, null, false, () -> member.refused = refused);
        retryLater();
    }

    private void retryLater() {
        if (!retry.isSet()) {
            context.timers().set(retry, RETRY_NANOS, this::retry);
        }
    }

    /**
     * Checks whether metadata that was rejected for lack of memory would fit now. If so, forgets
     * the rejection, so that a later sync fetches the metadata again.
     */
    private void retry() {
        dropMetadataOfDeadMembers();
        long free = freeBytes();
        for (TrackedMember member : members.all()) {
            Refused refused = member.refused;
            if (refused != null && refused.heapBytes() <= free) {
                free -= refused.heapBytes();
                members.update(member, null, false, () -> member.refused = null);
            } else if (refused != null) {
                retryLater();
            }
        }
    }
}
