package io.gossipdiscovery.swim.membership;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.swim.runtime.SwimContext;
import io.gossipdiscovery.swim.runtime.Timers.Timer;

/**
 * Limits the total memory used by members' metadata. Small metadata is always stored, so that a few
 * members with huge metadata cannot crowd out the services of the others.
 */
final class MetadataLimit {
    /** Metadata that needs at most this many heap bytes is exempt from the memory limit. */
    static final int SMALL_BYTES = 4 * 1024;

    /** Maximum total memory for metadata above {@link #SMALL_BYTES}. More is not stored. */
    static final long MAX_BYTES = 64L << 20;

    /** Heap bytes per byte of text: one for the encoded form, up to two for the String. */
    private static final int BYTES_PER_TEXT_BYTE = 3;

    /** Memory for a label or metadata entry, without its text. */
    private static final int ENTRY_BYTES = 150;

    /** Estimated heap bytes per service instance, excluding its strings and metadata. */
    private static final int INSTANCE_BYTES = 750;

    /** Interval between checks whether metadata rejected for lack of memory now fits. */
    private static final long RETRY_NANOS = 60_000_000_000L;

    /** Version and size of metadata that was discarded because of the memory limit. */
    record Refused(long version, int countedBytes) {}

    private final SwimContext context;
    private final MemberList members;
    private final Timer retry = new Timer();

    MetadataLimit(SwimContext context, MemberList members) {
        this.context = context;
        this.members = members;
    }

    /** Estimates the heap bytes of metadata. Returns 0 if at most {@link #SMALL_BYTES}. */
    static int countedBytes(NodeMetadata metadata, int encodedBytes) {
        int entries = metadata.labels().size();
        for (Instance instance : metadata.instances()) {
            entries += instance.metadata().size();
        }
        int bytes =
                BYTES_PER_TEXT_BYTE * encodedBytes
                        + ENTRY_BYTES * entries
                        + INSTANCE_BYTES * metadata.instances().size();
        return bytes <= SMALL_BYTES ? 0 : bytes;
    }

    /**
     * Returns whether metadata of this size can replace the member's current metadata. If memory is
     * short, first frees the large metadata of DEAD and LEFT members.
     */
    boolean hasRoom(MemberState member, int countedBytes) {
        int moreBytes = countedBytes - member.countedMetadataBytes();
        if (moreBytes <= 0 || moreBytes <= freeBytes()) {
            return true;
        }
        dropMetadataOfDeadMembers();
        return moreBytes <= freeBytes();
    }

    private long freeBytes() {
        long free = MAX_BYTES;
        for (MemberState member : members.all()) {
            free -= member.countedMetadataBytes();
        }
        return free;
    }

    /** Frees the large metadata of DEAD and LEFT members. It is fetched again if they return. */
    private void dropMetadataOfDeadMembers() {
        for (MemberState member : members.all()) {
            if (!member.isLive() && member.countedMetadataBytes() > 0) {
                members.update(member, null, false, member::dropMetadata);
            }
        }
    }

    /** Records that metadata was discarded for lack of memory, so it is not requested again. */
    void refuse(MemberState member, Refused refused) {
        members.update(member, null, false, () -> member.refused = refused);
        retryLater();
    }

    private void retryLater() {
        if (!retry.isSet()) {
            context.timers().set(retry, RETRY_NANOS, this::retry);
        }
    }

    /** Marks rejected metadata as missing if it now fits in memory, so a sync fetches it. */
    private void retry() {
        dropMetadataOfDeadMembers();
        long free = freeBytes();
        for (MemberState member : members.all()) {
            Refused refused = member.refused;
            if (refused != null && refused.countedBytes() <= free) {
                free -= refused.countedBytes();
                members.update(member, null, false, () -> member.refused = null);
            } else if (refused != null) {
                retryLater();
            }
        }
    }
}
