package io.gossipdiscovery.internal.swim.sync;

import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.Message;
import java.util.ArrayList;
import java.util.List;

/**
 * A group of members (a hash bucket) on which this node and a sync requester disagree.
 *
 * @param members the members to send
 * @param isWholeBucket true if {@code members} is the entire bucket, false if it contains only the
 *     members that the requester lacks
 */
record DifferingBucket(int bucket, List<TrackedMember> members, boolean isWholeBucket) {

    /**
     * Finds the member data that the sender of a sync request may lack. The request splits the
     * member list into groups (buckets) and holds a hash for each. Returns one result for each
     * bucket in which this node's members differ.
     */
    static List<DifferingBucket> find(MemberList members, Message.SyncRequest request) {
        List<List<TrackedMember>> buckets = new ArrayList<>();
        request.bucketHashes().forEach(hash -> buckets.add(new ArrayList<>()));
        for (TrackedMember member : members.all()) {
            buckets.get(ViewDigest.bucket(member.address(), request.bucketBits()))
                    .add(member);
        }
        List<DifferingBucket> differences = new ArrayList<>();
        for (int i = 0; i < buckets.size(); i++) {
            List<TrackedMember> own = buckets.get(i);
            int known = countKnown(own, request.bucketHashes().get(i), request.salt());
            if (known < own.size()) {
                differences.add(new DifferingBucket(i, own.subList(Math.max(0, known), own.size()), known < 0));
            }
        }
        return differences;
    }

    /**
     * Finds how many of the members another node already knows. Usually it lacks only the newest
     * ones, so this method looks for a prefix of the list that has the other node's hash.
     *
     * @param members a group of members, oldest first
     * @param otherHash the other node's hash of the same group
     * @return the length of the longest matching prefix, or -1 if none matches
     */
    private static int countKnown(List<TrackedMember> members, short otherHash, long salt) {
        int known = ViewDigest.hash(0, salt) == otherHash ? 0 : -1;
        long sum = 0;
        for (int i = 0; i < members.size(); i++) {
            sum += members.get(i).hash();
            if (ViewDigest.hash(sum, salt) == otherHash) {
                known = i + 1; // keep looking, because a longer prefix may match too
            }
        }
        return known;
    }
}
