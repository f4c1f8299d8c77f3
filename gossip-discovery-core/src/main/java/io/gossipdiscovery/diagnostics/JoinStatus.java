package io.gossipdiscovery.diagnostics;

import io.gossipdiscovery.annotation.UnstableApi;

/**
 * Tells whether a node has joined its cluster.
 *
 * @param state how far the node has come
 * @param lacksSeed whether a seed has no address or is not a live member. The node may then know
 *     only a part of its cluster, even if it has joined. This is always false on a loopback
 *     address, where the default seeds are a range of ports that are mostly unused
 * @since 0.1.0
 */
@UnstableApi
public record JoinStatus(State state, boolean lacksSeed) {

    /** The steps of a join. */
    @UnstableApi
    public enum State {
        /**
         * The node has just started, and expects the member list of a peer. This lasts for about 5
         * s at most, and the node never returns to this state.
         */
        JOINING,

        /**
         * The node has received no member list in the usual time, and keeps trying. A service that
         * is missing from its catalog may exist nevertheless.
         */
        SEARCHING,

        /** The node has no live peer, and no seed other than itself through which to find one. */
        ALONE,

        /** The node has received the member list of a peer. */
        JOINED
    }

    /** Returns whether the state is {@link State#JOINING}, which is short enough to wait for. */
    public boolean isJoining() {
        return state == State.JOINING;
    }

    /** Returns whether the node has received a peer's member list, or has nobody to ask for one. */
    public boolean hasView() {
        return state == State.JOINED || state == State.ALONE;
    }

    /** Returns whether the node is alone, and its seeds give no reason to expect another node. */
    public boolean isWholeCluster() {
        return state == State.ALONE && !lacksSeed;
    }
}
