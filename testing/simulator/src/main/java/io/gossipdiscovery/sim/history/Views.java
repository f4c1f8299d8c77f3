package io.gossipdiscovery.sim.history;

import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import org.jspecify.annotations.Nullable;

/**
 * What each node knows about each other one, as it told its listener.
 *
 * <p>A status is kept as one number, its rank: generation, then 30 bits of incarnation, then the
 * status. A node must never replace a rank by a lower one.
 */
public final class Views {
    /** The rank of an unknown member. */
    public static final long UNKNOWN = 0;

    private static final int INCARNATION_BITS = 30;
    private static final long MAX_INCARNATION = (1L << INCARNATION_BITS) - 1;
    private static final MemberStatus[] STATUSES = MemberStatus.values();

    private final long[][] ranks;
    private final int[][] metadataVersions;

    public Views(int nodes) {
        ranks = new long[nodes][nodes];
        metadataVersions = new int[nodes][nodes];
    }

    /** A node starts and knows nobody. */
    public void clear(int node) {
        ranks[node] = new long[ranks.length];
        metadataVersions[node] = new int[ranks.length];
    }

    public void set(int node, int member, @Nullable Member known) {
        ranks[node][member] = rank(known);
        metadataVersions[node][member] = metadataVersion(known);
    }

    public long rank(int node, int member) {
        return ranks[node][member];
    }

    /** Returns the version of a member's metadata that a node has, or 0. */
    public int metadataVersion(int node, int member) {
        return metadataVersions[node][member];
    }

    /** Returns the number of members that a node knows. */
    public int count(int node) {
        int count = 0;
        for (long rank : ranks[node]) {
            count += rank == UNKNOWN ? 0 : 1;
        }
        return count;
    }

    public static long rank(@Nullable Member member) {
        return member == null ? UNKNOWN : rank(member.id().generation(), member.incarnation(), member.status());
    }

    public static long rank(long generation, long incarnation, MemberStatus status) {
        return generation << INCARNATION_BITS + 2 | incarnation << 2 | status.ordinal();
    }

    public static int metadataVersion(@Nullable Member member) {
        return member == null
                ? 0
                : member.metadata().map(known -> (int) known.version()).orElse(0);
    }

    /** Returns the status in a rank, or null if the member is unknown. */
    public static @Nullable MemberStatus status(long rank) {
        return rank == UNKNOWN ? null : STATUSES[(int) rank & 3];
    }

    /** Returns a rank as text, such as {@code SUSPECT i1 g1000}. */
    public static String text(long rank) {
        return rank == UNKNOWN
                ? "unknown"
                : status(rank) + " i" + (rank >>> 2 & MAX_INCARNATION) + " g" + (rank >>> INCARNATION_BITS + 2);
    }
}
