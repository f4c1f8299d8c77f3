package io.gossipdiscovery.internal.swim.sync;

import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.model.Address;
import java.util.ArrayList;
import java.util.List;

/**
 * Divides the members into buckets by address, and computes a 16-bit hash of each bucket. Two nodes
 * compare these hashes to find what differs. Rarely, a collision hides a difference, but only until
 * the next sync, which uses another salt.
 */
final class ViewDigest {
    private static final int MEMBERS_PER_BUCKET = 8;

    private ViewDigest() {}

    /**
     * To find where two member lists differ, a sync request groups the members into buckets and
     * carries one hash for each. Returns the base-2 logarithm of the number of buckets to use.
     *
     * @param roomBytes maximum size of the hashes of all buckets together
     */
    static int bucketBits(int members, int roomBytes) {
        int wanted = log2(Math.max(1, members / MEMBERS_PER_BUCKET)) + 1;
        int most = Math.min(WireFormat.MAX_BUCKET_BITS, log2(roomBytes / Short.BYTES));
        return Math.max(WireFormat.MIN_BUCKET_BITS, Math.min(most, wanted));
    }

    private static int log2(int number) {
        return Integer.SIZE - 1 - Integer.numberOfLeadingZeros(number);
    }

    /** Returns the index of the hash bucket for an address. All nodes get the same index. */
    static int bucket(Address address, int bucketBits) {
        return (int) (TrackedMember.hash(address) >>> Long.SIZE - bucketBits);
    }

    /** Returns the number of live members whose metadata we have. */
    static int metadataCount(MemberList members) {
        int count = 0;
        for (TrackedMember member : members.all()) {
            count += member.isLive() && member.metadata() != null ? 1 : 0;
        }
        return count;
    }

    /**
     * Groups the members into buckets by address and returns one hash per bucket. Two nodes compare
     * these hashes to find where their member lists differ.
     *
     * @param bucketBits base-2 logarithm of the number of buckets
     * @param salt differs for each sync, so that a hash collision does not repeat
     */
    static List<Short> hashes(MemberList members, int bucketBits, long salt) {
        long[] sums = new long[1 << bucketBits];
        for (TrackedMember member : members.all()) {
            sums[bucket(member.address(), bucketBits)] += member.hash();
        }
        List<Short> hashes = new ArrayList<>(sums.length);
        for (long sum : sums) {
            hashes.add(hash(sum, salt));
        }
        return hashes;
    }

    /**
     * Returns the 16-bit hash by which two nodes compare one group of members during a sync.
     *
     * @param sum sum of the hashes of the members in the group
     * @param salt random number chosen for this sync, so that a hash collision is unlikely to hide
     *     the same difference again
     */
    static short hash(long sum, long salt) {
        return (short) WireFormat.mix(sum ^ salt);
    }
}
