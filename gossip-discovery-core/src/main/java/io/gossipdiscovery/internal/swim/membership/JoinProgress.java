package io.gossipdiscovery.internal.swim.membership;

import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers.Timer;

/**
 * Tracks how complete this node's member list is, which the protocol needs to pace gossip and sync.
 * Whether the application may consider the node joined is decided by {@code JoinTracker}.
 *
 * <p>The node is always in one {@link State}. In any state, its member list may still lack the
 * newest members: see {@link #isGrowing} and {@link #isCatchingUp}.
 */
public final class JoinProgress {
    /** The steps of a join. */
    public enum State {
        /** The node knows no other live member. */
        ALONE,
        /** The node knows a live member, but its member list has not matched a peer's yet. */
        JOINING,
        /** The node knows a live member, and its member list has matched a peer's. */
        JOINED,
        /**
         * The node has forgotten all members, after a long pause or a fatal error. The application
         * sees the old members until the rebuilt member list matches a peer's.
         */
        REJOINING;

        /** Returns whether the node knows at least one other live member and is not rejoining. */
        public boolean hasPeer() {
            return this == JOINING || this == JOINED;
        }
    }

    /**
     * How long after startup the node waits for the cluster's member list. After this time, {@link
     * #expectsMembers} returns false even if the node has not joined.
     */
    private static final long MAX_JOIN_NANOS = 5_000_000_000L;

    /**
     * Maximum time in {@link State#REJOINING}. The application then sees the members found so far.
     */
    private static final long MAX_REJOIN_NANOS = 60_000_000_000L;

    /**
     * Maximum number of pings that a joining node sends to a seed, to compare member list hashes
     * and discover members that it has missed.
     */
    private static final int MAX_CATCH_UP_PINGS = 80;

    /**
     * The number of further pings that a joining node sends to a seed after their member lists have
     * matched, to discover nodes that joined slightly later.
     */
    private static final int LAST_CATCH_UP_PINGS = 8;

    private final SwimContext context;
    private final MemberList members;
    private final JoinBurstDetector joinBursts;
    private final Timer rejoinTimeout = new Timer();
    private boolean isRejoining;
    private boolean hasMatchedAPeer;
    private boolean hasMatchedSinceArrival;
    private boolean hasSynced;
    private int catchUpPingsLeft;

    JoinProgress(SwimContext context, MemberList members) {
        this.context = context;
        this.members = members;
        this.joinBursts = new JoinBurstDetector(context.timers());
    }

    public State state() {
        if (isRejoining) {
            return State.REJOINING;
        }
        if (members.live().isEmpty()) {
            return State.ALONE;
        }
        return hasMatchedAPeer ? State.JOINED : State.JOINING;
    }

    /**
     * Returns whether this node has just started, and expects to learn of further members.
     *
     * @param mayHaveSeeds whether it has seeds, or still waits for their lookup
     */
    public boolean expectsMembers(boolean mayHaveSeeds) {
        return !hasMatchedAPeer
                && context.now() < MAX_JOIN_NANOS
                && (mayHaveSeeds || !members.live().isEmpty());
    }

    /**
     * Returns whether this node has received a peer's member list. Normally that requires the
     * hashes of both lists to have matched. In a constantly changing cluster they may not match for
     * a long time, so after {@link #MAX_JOIN_NANOS} any answered sync request counts too.
     */
    public boolean hasViewOfPeer() {
        return hasMatchedAPeer || hasSynced && context.now() >= MAX_JOIN_NANOS;
    }

    /** Records that a peer has answered a sync request of this node. */
    public void syncAnswered() {
        hasSynced = true;
    }

    /**
     * Returns whether many members are arriving, or have just arrived. See {@link
     * JoinBurstDetector}.
     */
    public boolean isGrowing() {
        return joinBursts.isGrowing();
    }

    /**
     * Returns whether the member list is probably incomplete, because the cluster is growing and the list has not
     * matched a peer's since the last member arrived.
     */
    public boolean lacksMembers() {
        return isGrowing() && !hasMatchedSinceArrival;
    }

    /**
     * Returns whether this node still asks a seed for members that it may have missed. It does so
     * for a while after it has found its first peer, and while the cluster grows.
     */
    public boolean isCatchingUp() {
        return catchUpPingsLeft > 0;
    }

    /**
     * Starts or extends the phase in which this node pings a seed to discover members that it has
     * missed.
     */
    public void startCatchUp() {
        catchUpPingsLeft = MAX_CATCH_UP_PINGS;
    }

    /**
     * Records that this node has pinged a seed to compare member lists, which uses up one of the
     * {@link #MAX_CATCH_UP_PINGS}.
     */
    public void catchUpPingSent() {
        catchUpPingsLeft--;
    }

    /**
     * Records that a peer's member list hash equals this node's, which completes joining or
     * rejoining.
     */
    public void viewMatched() {
        hasMatchedAPeer = true;
        hasMatchedSinceArrival = true;
        catchUpPingsLeft = Math.min(catchUpPingsLeft, LAST_CATCH_UP_PINGS);
        endRejoin();
    }

    /** Enters {@link State#REJOINING}. Call it before the node forgets its members. */
    public void startRejoin() {
        isRejoining = true;
        hasMatchedAPeer = false;
        context.listeners().notify(l -> l.rejoinChanged(true));
        boolean wasAlone = members.live().isEmpty() && members.former().isEmpty();
        context.timers().set(rejoinTimeout, wasAlone ? 0 : MAX_REJOIN_NANOS, this::endRejoin);
    }

    private void endRejoin() {
        if (isRejoining) {
            isRejoining = false;
            rejoinTimeout.cancel();
            context.listeners().notify(l -> l.rejoinChanged(false));
        }
    }

    /** Records that the first metadata of a member has arrived. */
    void memberArrived() {
        hasMatchedSinceArrival = false;
        joinBursts.memberArrived(members.clusterSize());
    }
}
