package io.gossipdiscovery.internal.swim.runtime;

import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.messaging.EventsLost;
import io.gossipdiscovery.messaging.UserEvent;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.Visibility;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Receives notifications about protocol events. All methods are optional. They run on the event
 * loop, so they must return quickly. They must not call back into the protocol or run code of the
 * application.
 */
public interface SwimListener {
    /**
     * What this node knows about a member has changed. This includes the node itself.
     *
     * @param before null if the member was unknown
     * @param after null if the member was forgotten
     */
    default void snapshotChanged(@Nullable MemberSnapshot before, @Nullable MemberSnapshot after) {}

    /** This node took a new id, usually because another process had used its address. */
    default void generationChanged(NodeId before, NodeId after) {}

    /** One of this node's probes has ended, with or without a reply. */
    default void probeEnded(ProbeResult result) {}

    /** Another member probed this node at its advertised address. */
    default void probedBy(NodeId member) {}

    /**
     * Called when a node that knows only this node's address, typically as a seed, pings it to
     * learn its id.
     */
    default void askedForId(Address from) {}

    /**
     * A member became suspect, or another node confirmed the suspicion.
     *
     * @param reporters number of nodes that have reported the suspicion so far
     * @param remainingNanos time that the member still has to refute the suspicion
     */
    default void memberSuspected(Rumor.Suspect suspicion, int reporters, long remainingNanos) {}

    /**
     * A member was declared dead.
     *
     * @param isOurDecision false if this node follows the decision of others
     */
    default void memberDeclaredDead(Rumor.Dead dead, boolean isOurDecision) {}

    /** Called when this node corrects a rumor that it is suspect, is dead or has left. */
    default void suspicionRefuted(Rumor.StatusRumor suspicion, long newIncarnation) {}

    /** This node's rating of its own health changed: 0 is healthy, higher is worse. */
    default void localHealthChanged(int score) {}

    /**
     * Called when this node concludes that it is cut off because no peer replies, and again when
     * that state ends.
     */
    default void isolationChanged(boolean isIsolated) {}

    /**
     * Called when this node concludes that peers cannot reach its advertised address, and again
     * when they can.
     */
    default void reachabilityChanged(boolean isReachable) {}

    /**
     * This node started or finished rejoining the cluster after a long process pause. Its member
     * list is incomplete meanwhile, so applications should keep using the instances they know.
     */
    default void rejoinChanged(boolean isRejoining) {}

    /** A received packet was dropped, by the protocol or by the transport. */
    default void packetRejected(Address from, DropReason reason) {}

    /**
     * A packet came from a node that has no wire version in common with this one. Called for each
     * such packet.
     *
     * @param from the source address of the packet
     * @param peer the address that the node advertises
     */
    default void versionsConflict(Address from, Address peer, WireVersions own, WireVersions theirs) {}

    /**
     * Called when this node finds that only one of UDP and TCP works between itself and a member,
     * and with null when that fault has ended.
     */
    default void transportFaultChanged(@Nullable TransportFault fault) {}

    /** This node started to compare what it knows about the members with another node. */
    default void syncStarted() {}

    /** This node compared member list hashes with a peer. Brief differences are normal. */
    default void viewsCompared(NodeId member, boolean areEqual) {}

    /** The process did not run for a while, for example because of a garbage collection. */
    default void processPaused(long nanos) {}

    /** This node's metadata changes too often. The latest version is sent later. */
    default void metadataThrottled() {}

    /** Gossip is delayed by the limit on bytes per second. */
    default void gossipThrottled() {}

    /**
     * Called when a wait started by {@code Swim.awaitVisible} ends. Either the requested fraction
     * of the members has received this node's metadata, or the wait has timed out.
     *
     * @param waitId the number that the caller passed to {@code Swim.awaitVisible}
     */
    default void visibilityWaitEnded(long waitId, Visibility visibility) {}

    /** Another node could not connect to a service instance that this node advertises. */
    default void instanceUnreachable(NodeId caller, String host, int port) {}

    /** An application has published an event. */
    default void eventReceived(UserEvent event) {}

    /** This node may have missed application events, and can no longer fetch them. */
    default void eventsLost(EventsLost lost) {}

    /**
     * Called when this node leaves the cluster before all members have acknowledged the events that
     * it published.
     *
     * @param members the live members that lack them; empty if this node has no peers
     */
    default void eventsUnconfirmed(List<NodeId> members) {}

    /**
     * A node has sent a query that the local application should answer. Reply with {@code
     * Swim.respond}.
     */
    default void queryReceived(NodeId asker, Message.Query query) {}

    /**
     * Called when a member responds to a query that this node sent.
     *
     * @param sequence the number that identifies the query
     * @param payload the response, or null if the member's application has none
     */
    default void responseReceived(long sequence, NodeId member, byte @Nullable [] payload) {}

    /**
     * Called when this node stops waiting for responses to a query that the application sent with
     * {@code Messaging.query}. Either all recipients have responded, or the query has timed out.
     *
     * @param sequence the number that identifies the query
     * @param missing the members that did not respond
     */
    default void queryEnded(long sequence, List<NodeId> missing) {}

    /**
     * Called when this node has finished announcing that it is leaving, including the repeats that
     * it sends in case packets are lost. The node can now be stopped.
     */
    default void leaveCompleted() {}
}
