package io.gossipdiscovery.internal.swim.membership;

import io.gossipdiscovery.internal.swim.message.MetadataCodec;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers.Timer;
import io.gossipdiscovery.model.HeldInstance;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeMetadata;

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

    /**
     * Used to estimate the memory that metadata needs. Each byte of text takes one heap byte in its
     * encoded form and up to two more in the decoded String.
     */
    private static final int BYTES_PER_TEXT_BYTE = 3;

    /** Estimated heap bytes per label or metadata entry, excluding its text. */
    private static final int ENTRY_BYTES = 150;

    /**
     * Estimated heap bytes per service instance, link or problem, excluding its strings and
     * metadata.
     */
    private static final int INSTANCE_BYTES = 750;

    /** Interval between checks whether metadata rejected for lack of memory now fits. */
    private static final long RETRY_NANOS = 60_000_000_000L;

    /** Version, hash and size of metadata that was discarded because of the memory limit. */
    record Refused(long version, long hash, int countedBytes) {
        static Refused of(Rumor.Metadata rumor, int countedBytes) {
            return new Refused(rumor.version(), MetadataCodec.hash(rumor.content()), countedBytes);
        }
    }

    private final SwimContext context;
    private final MemberList members;
    private final Timer retry = new Timer();

    MetadataLimit(SwimContext context, MemberList members) {
        this.context = context;
        this.members = members;
    }

    /**
     * Returns how many bytes a member's metadata counts against the memory limit. This is its
     * estimated heap size, or 0 if that is at most {@link #SMALL_BYTES}, because small metadata is
     * always stored.
     *
     * @param encodedBytes size of the metadata as sent in a packet
     */
    static int countedBytes(NodeMetadata metadata, int encodedBytes) {
        int entries = metadata.labels().size();
        for (Instance instance : metadata.instances()) {
            entries += instance.metadata().size();
        }
        for (HeldInstance held : metadata.held()) {
            entries += held.instance().metadata().size();
        }
        int bytes =
                BYTES_PER_TEXT_BYTE * encodedBytes
                        + ENTRY_BYTES * entries
                        + INSTANCE_BYTES
                                * (metadata.instances().size()
                                        + metadata.held().size()
                                        + metadata.links().size()
                                        + metadata.problems().size());
        return bytes <= SMALL_BYTES ? 0 : bytes;
    }

    /**
     * Returns whether metadata of this size can replace the member's current metadata. If memory is
     * short, first frees the large metadata of DEAD and LEFT members.
     */
    boolean hasRoom(TrackedMember member, int countedBytes) {
        if (fits(member, countedBytes)) {
            return true;
        }
        dropMetadataOfDeadMembers();
        return fits(member, countedBytes);
    }

    private boolean fits(TrackedMember member, int countedBytes) {
        int moreBytes = countedBytes - member.countedMetadataBytes();
        return moreBytes <= 0 || moreBytes <= freeBytes();
    }

    private long freeBytes() {
        long free = MAX_BYTES;
        for (TrackedMember member : members.all()) {
            free -= member.countedMetadataBytes();
        }
        return free;
    }

    /**
     * Frees memory by dropping the metadata of DEAD and LEFT members. It is fetched again if the
     * member returns. Small metadata is kept, because it does not count against the memory limit.
     */
    private void dropMetadataOfDeadMembers() {
        for (TrackedMember member : members.all()) {
            if (!member.isLive() && member.countedMetadataBytes() > 0) {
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
            if (refused != null && refused.countedBytes() <= free) {
                free -= refused.countedBytes();
                members.update(member, null, false, () -> member.refused = null);
            } else if (refused != null) {
                retryLater();
            }
        }
    }
}
