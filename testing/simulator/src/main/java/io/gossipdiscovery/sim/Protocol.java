package io.gossipdiscovery.sim;

import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.Outbox;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.ExternalInstance;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.model.SiteLink;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The gossip protocol of one node. By default this is ours. Another protocol can run in the same
 * simulation, to compare both under the same faults.
 *
 * <p>Each method first takes the time on the node's own clock. The same calls must give the same
 * packets. The listener must learn of each change of a member, the node itself included.
 */
public interface Protocol {
    /** Creates the protocol for one process. */
    @FunctionalInterface
    interface Factory {
        Protocol create(
                NodeId self,
                NodeConfig config,
                RandomGenerator random,
                Outbox outbox,
                MemberListener listener);
    }

    /** Starts. Called once, before everything else. */
    void start(long nowNanos);

    void setSeeds(long nowNanos, List<Address> seeds);

    void setInstances(long nowNanos, List<Instance> instances);

    /** Replaces the instances that the node registers for others. A protocol may ignore this. */
    default void setExternal(
            long nowNanos, List<ExternalInstance> external, List<SiteLink> links) {}

    /** Announces a problem of the node, or its end. A protocol may ignore this. */
    default void setProblem(long nowNanos, ProblemKind kind, Optional<String> detail) {}

    /** Leaves the cluster. {@link SwimListener#leaveCompleted} ends the process. */
    void leave(long nowNanos);

    /** Handles a packet. The buffer is overwritten afterwards. */
    void receive(long nowNanos, TransportKind transport, Address from, ByteBuffer packet);

    /** Another machine accepted a TCP connection. */
    default void tcpAccepted(long nowNanos, Address to) {}

    /** Another machine refused a TCP connection. */
    default void tcpRefused(long nowNanos, Address to) {}

    /** A lifeline was closed by the other end, or could not be opened. */
    default void lifelineBroken(long nowNanos, Address to) {}

    /** Checks a member now. A protocol may ignore this. */
    default void checkNow(long nowNanos, Address member) {}

    /**
     * Waits until a fraction of the others has this node's metadata. Ends with {@link
     * SwimListener#visibilityWaitEnded}. A protocol may ignore this.
     */
    default void awaitVisible(long nowNanos, long waitId, double fraction, long timeoutNanos) {}

    /** Publishes an event to all members. A protocol may ignore this. */
    default void publish(long nowNanos, String name, byte[] payload) {}

    /** Sends all live members a query. A protocol may ignore this. */
    default void query(long nowNanos, Message.Query query, long timeoutNanos) {}

    /** Answers a query that {@link SwimListener#queryReceived} has passed on. */
    default void respond(long nowNanos, NodeId asker, Message.QueryResponse response) {}

    /** Tells the time of the wall clock. Called at the start, and after it has jumped. */
    default void compareClocks(long nowNanos, long wallClockMillis) {}

    /** Runs everything that is due. */
    void advance(long nowNanos);

    /** When to call {@link #advance} next, or {@link Long#MAX_VALUE}. */
    long nextDeadlineNanos();

    NodeId self();

    /** All known members, this node first. */
    List<Member> members();

    /** Hash of the view. Nodes that agree have equal hashes. 0 if the protocol has none. */
    default long viewHash() {
        return 0;
    }

    /** Whether the listener learns the reason before a member becomes suspect or dead. */
    default boolean reportsReasons() {
        return false;
    }

    /** Whether the node has just started, and expects to learn of further members. */
    default boolean expectsMembers() {
        return false;
    }

    /** Whether the node has received a peer's member list. */
    default boolean hasViewOfPeer() {
        return true;
    }

    /** Whether the node assumes that it is cut off. */
    default boolean isIsolated() {
        return false;
    }

    /** Lifeguard's local health. 0 is healthy. */
    default int localHealth() {
        return 0;
    }
}
