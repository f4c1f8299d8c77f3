package io.gossipdiscovery.internal.swim.membership;

import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers.Timer;

/**
 * Knows how far this node has joined the cluster. No other class decides that.
 *
 * <p>The node is in one {@link State}. In each state, its view (what it knows about the members)
 * can lack the newest members: see {@link #isGrowing} and {@link #isCatchingUp}.
 */
public final class JoinProgress {
    /** The steps of a join. */
    public enum State {
        /** The node knows no other live member. */
        ALONE,
        /** The node knows a live member, but its view has not matched a peer's yet. */
        JOINING,
        /** The node knows a live member, and its view has matched a peer's. */
        JOINED,
        /**
         * The node has forgotten all members, after a long pause or a fatal error. The application
         * sees the old members until the view matches a peer's.
         */
        REJOINING;

        /** Returns whether the application sees another live member that the node knows now. */
        public boolean hasPeer() {
            return this == JOINING || this == JOINED;
        }
    }

    /** A node that has not joined this long after its start no longer expects to join soon. */
    private static final long MAX_JOIN_NANOS = 5_000_000_000L;

    /**
     * Maximum time in {@link State#REJOINING}. The application then sees the members found so far.
     */
    private static final long MAX_REJOIN_NANOS = 60_000_000_000L;

    /** Maximum number of pings with which a node that catches up asks a seed for its view hash. */
    private static final int MAX_CATCH_UP_PINGS = 80;

    /**
     * The number of catch-up pings that are still sent after the views have matched, to find nodes
     * that joined slightly later.
     */
    private static final int LAST_CATCH_UP_PINGS = 8;

    private final SwimContext context;
    private final MemberList members;
    private final JoinBurstDetector growth;
    private final Timer rejoinTimeout = new Timer();
    private boolean isRejoining;
    private boolean hasMatchedAPeer;
    private boolean hasSynced;
    private int catchUpPingsLeft;

    JoinProgress(SwimContext context, MemberList members) {
        this.context = context;
        this.members = members;
        this.growth = new JoinBurstDetector(context.timers());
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
     * Returns whether this node has received a peer's member list. In a constantly changing
     * cluster, the view hashes may not match for a long time, so after the first few seconds a
     * completed sync is enough.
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
        return growth.isGrowing();
    }

    /**
     * Returns whether this node still asks a seed for members that it may have missed. It does so
     * for a while after it has found its first peer, and while the cluster grows.
     */
    public boolean isCatchingUp() {
        return catchUpPingsLeft > 0;
    }

    /** Starts to catch up, or starts the count of pings again. */
    public void startCatchUp() {
        catchUpPingsLeft = MAX_CATCH_UP_PINGS;
    }

    /** Counts a ping that asks a seed for its view hash. */
    public void catchUpPingSent() {
        catchUpPingsLeft--;
    }

    /** Records that a live member has sent a view hash that equals this node's. */
    public void viewMatched() {
        hasMatchedAPeer = true;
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
        growth.memberArrived(members.clusterSize());
    }
}
