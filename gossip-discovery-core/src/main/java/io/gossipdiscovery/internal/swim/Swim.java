package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.config.Setting.FORGET_AFTER;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.events.ApplicationMessages;
import io.gossipdiscovery.internal.swim.events.Publisher;
import io.gossipdiscovery.internal.swim.failuredetector.FailureDetector;
import io.gossipdiscovery.internal.swim.gossip.Gossiper;
import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.gossip.PropagationTracker;
import io.gossipdiscovery.internal.swim.membership.JoinProgress;
import io.gossipdiscovery.internal.swim.membership.MemberChange;
import io.gossipdiscovery.internal.swim.membership.Membership;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.MetadataRecord;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.Listeners;
import io.gossipdiscovery.internal.swim.runtime.MemberSnapshot;
import io.gossipdiscovery.internal.swim.runtime.MemberTraffic;
import io.gossipdiscovery.internal.swim.runtime.Outbox;
import io.gossipdiscovery.internal.swim.runtime.PingReply;
import io.gossipdiscovery.internal.swim.runtime.RecordHints;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.internal.swim.runtime.TcpOutcome;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import io.gossipdiscovery.internal.swim.sync.Joiner;
import io.gossipdiscovery.internal.swim.sync.Sync;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * The gossip protocol of one node, as a pure state machine. Packets and the current time go in;
 * packets, calls of listeners and the next deadline come out. It has no clock, thread or socket of
 * its own, so the same inputs always give the same outputs.
 *
 * <p>The protocol spreads members and their keyed records of bytes. It does not know what the
 * records mean, and passes on every kind of them.
 *
 * <p>Not thread-safe. The parameter {@code nowNanos} is the current time of a monotonic clock. Pass
 * all queued packets to {@link #receive} before {@link #advance}: otherwise a node that was busy
 * would miss replies that have already arrived.
 */
public final class Swim {
    /** If a timer is late by more than this, the process was paused. */
    static final long PAUSE_THRESHOLD_NANOS = 250_000_000L;

    /** The interval at which a node that is about to leave checks whether its events have been acknowledged. */
    private static final long LEAVE_CHECK_NANOS = 5_000_000;

    private final SwimContext context;
    private final Membership membership;
    private final Gossiper gossiper;
    private final PropagationTracker propagation;
    private final FailureDetector failureDetector;
    private final Sync sync;
    private final Joiner joiner;
    private final ApplicationMessages applicationMessages;
    private final PacketHandler packetHandler;
    private final PacketSender sender;

    /** True while the node drops packets that waited in the socket during a long pause. */
    private boolean isDrainingOldPackets;

    private boolean isLeaveRequested;

    /**
     * Creates a node that does nothing before {@link #start}.
     *
     * @param self this node's id; its generation must exceed that of earlier runs at this address
     * @param random the only source of randomness
     */
    public Swim(
            NodeId self,
            NodeConfig config,
            WireVersions wireVersions,
            RecordHints hints,
            RandomGenerator random,
            Outbox outbox,
            Listeners listeners) {
        context = new SwimContext(config, wireVersions, hints, new Timers(), random, outbox, listeners);
        membership = new Membership(context, self);
        sender = new PacketSender(context, membership.members());
        gossiper = new Gossiper(context, membership.members(), sender);
        propagation = new PropagationTracker(context, membership, sender);
        failureDetector = new FailureDetector(context, membership, sender);
        joiner = new Joiner(context, membership.members(), sender);
        sync = new Sync(context, membership, sender, gossiper, joiner);
        applicationMessages = new ApplicationMessages(context, membership.members(), sender);
        packetHandler = new PacketHandler(context, membership, sender, failureDetector, sync, applicationMessages);
    }

    /** Starts the node with its first records. Must be called once, before everything else. */
    public void start(long nowNanos, List<MetadataRecord> records) {
        context.timers().start(nowNanos);
        membership.localMember().start(records);

        failureDetector.start();
        joiner.start();
        applyMemberChanges();
    }

    /**
     * Rejoins the cluster after the previous {@code Swim} of this process crashed with a fatal
     * error. Call it directly after {@link #start}.
     *
     * @param peers the members that were known before the crash
     * @param hasLostEvents whether published events were still unacknowledged at the crash
     */
    public void takeOver(List<NodeId> peers, boolean hasLostEvents) {
        peers.forEach(membership.members().former()::add);
        if (hasLostEvents) {
            applicationMessages.publisher().announceLoss();
        }
        membership.members().rejoinHandler().ended();
        rejoin();
    }

    /**
     * Detects that the machine was suspended by comparing the wall clock with the monotonic clock,
     * and treats that like a process pause. Call it before passing in each packet, timer tick or
     * command.
     *
     * @param wallClockMillis the current time, as from {@link System#currentTimeMillis}
     */
    public void compareClocks(long nowNanos, long wallClockMillis) {
        long sleptNanos = TimeUnit.MILLISECONDS.toNanos(context.timers().compareClocks(nowNanos, wallClockMillis));
        if (sleptNanos > PAUSE_THRESHOLD_NANOS) {
            paused(sleptNanos);
        }
    }

    /**
     * Handles a packet. Returns true if it was a ping that a live member addressed to this process.
     *
     * @param bytes read from position to limit; not kept
     */
    public boolean receive(long nowNanos, TransportKind transport, Address from, ByteBuffer bytes) {
        setTime(nowNanos);
        if (isDrainingOldPackets) {
            context.reject(from, DropReason.STALE);
            return false;
        }
        Packet packet = packetHandler.read(transport, from, bytes);
        if (packet != null) {
            packetHandler.merge(packet);
            applyMemberChanges();
            packetHandler.answer(packet);
            propagation.handle(packet);
        }
        applyMemberChanges();
        return packet != null && packetHandler.isPingOfMember(packet);
    }

    /**
     * Answers a read-only client, which is not a member. Changes nothing.
     *
     * @param requests turns the content of a {@link Message.ReadRequest} into that of the reply, or
     *     into nothing if it does not know the request. It may call the methods that only read
     * @return the packets of the answer; none if the request is invalid
     */
    public List<ByteBuffer> answerReader(
            long nowNanos, Address from, ByteBuffer request, Function<byte[], Optional<byte[]>> requests) {
        setTime(nowNanos);
        return packetHandler.answerReader(from, request, requests);
    }

    /** Runs all timers that are due. */
    public void advance(long nowNanos) {
        setTime(nowNanos);
        context.timers().wokeUp();
        isDrainingOldPackets = false;
        while (context.timers().fireNext()) {
            applyMemberChanges();
        }
    }

    /** Passes each change of a member to the parts of the protocol, then to the listeners. */
    private void applyMemberChanges() {
        MemberChange change;
        while ((change = membership.members().nextChange()) != null) {
            membership.members().rejoinHandler().memberChanged(change); // detect that a network partition has healed
            gossiper.memberChanged(change); // gossip the change
            failureDetector.memberChanged(change); // schedule the timeout of a suspicion
            // While nodes join, send our changed metadata to a seed.
            sync.memberChanged(change);
            joiner.memberChanged(change); // schedule attempts to find lost peers again
            applicationMessages.memberChanged(change); // update the recipients of events
            propagation.memberChanged(change); // update who has to confirm our metadata
            MemberSnapshot before = change.before();
            MemberSnapshot after = change.after();
            if (!Objects.equals(before, after)) {
                context.listeners().notify(l -> l.snapshotChanged(before, after));
            }
        }
    }

    /** Handles what happened to a TCP connection that this node opened. */
    public void tcpChanged(long nowNanos, Address to, TcpOutcome outcome) {
        setTime(nowNanos);
        failureDetector.tcpChanged(to, outcome);
        applyMemberChanges();
    }

    /**
     * Reports that a node with another key has answered at this address. This node then stops
     * pinging a former member there, provided that the address may have been reused.
     */
    public void strangerAnswered(long nowNanos, Address address) {
        setTime(nowNanos);
        membership.members().former().strangerAnswered(address);
    }

    /** When to call {@link #advance} next, or {@link Timers#NO_DEADLINE}. */
    public long nextDeadlineNanos() {
        return context.timers().nextDeadlineNanos();
    }

    /** Replaces the addresses at which the node looks for the cluster. */
    public void setSeeds(long nowNanos, List<Address> seeds) {
        setTime(nowNanos);
        joiner.setSeeds(seeds);
    }

    /**
     * Replaces all records that this node announces.
     *
     * @param records sorted by their keys
     * @throws IllegalArgumentException if the records are too many or too large, in which case
     *     nothing changes
     */
    public void setRecords(long nowNanos, List<MetadataRecord> records) {
        setTime(nowNanos);
        membership.localMember().setRecords(records);
        applyMemberChanges();
    }

    /**
     * Calls {@link SwimListener#visibilityWaitEnded} when a fraction of the other live members has
     * this node's latest metadata, or after the timeout. Does not block.
     *
     * @param waitId identifies this wait in the callback
     * @param fraction 0 (nobody) to 1 (all)
     */
    public void awaitVisible(long nowNanos, long waitId, double fraction, long timeoutNanos) {
        setTime(nowNanos);
        propagation.await(waitId, fraction, timeoutNanos);
    }

    /** Probes a member now, for example because a call to it failed. */
    public void checkNow(long nowNanos, Address address) {
        setTime(nowNanos);
        failureDetector.checkNow(address);
    }

    /** Probes a few of the members whose instances leave calls unanswered, and returns those that have to wait. */
    public Set<Address> probeOnDemand(long nowNanos, Set<Address> silent) {
        setTime(nowNanos);
        return failureDetector.probeOnDemand(silent);
    }

    /** Returns whether a member has replied to its latest probe. */
    public PingReply replyOf(long nowNanos, Address member) {
        setTime(nowNanos);
        return failureDetector.replyOf(member);
    }

    /** Tells a live member that this node could not connect to one of its instances. */
    public void sendUnreachable(long nowNanos, NodeId owner, String host, int port) {
        setTime(nowNanos);
        if (membership.members().getLive(owner) != null) {
            sender.send(TransportKind.UDP, owner, new Message.Unreachable(host, port));
        }
    }

    /** Publishes an event to all live members, this node included. */
    public void publish(long nowNanos, String name, byte[] payload) {
        setTime(nowNanos);
        applicationMessages.publisher().publish(name, payload);
    }

    /**
     * Sends a query to the given members. Calls {@link SwimListener#responseReceived} for each
     * response, and then {@link SwimListener#queryEnded}.
     *
     * @param query its sequence number must be unique on this node
     */
    public void query(long nowNanos, Message.Query query, List<NodeId> to, long timeoutNanos) {
        setTime(nowNanos);
        applicationMessages.queries().query(query, to, timeoutNanos);
    }

    /**
     * Sends the application's response to the node that sent a query. Call it after {@link
     * SwimListener#queryReceived}.
     */
    public void respond(long nowNanos, NodeId asker, Message.QueryResponse response) {
        setTime(nowNanos);
        applicationMessages.queries().respond(asker, response);
    }

    /**
     * Starts leaving the cluster. The node first waits for the members to acknowledge the
     * application events that it has published. It then sends its leave message several times, and
     * calls {@link SwimListener#leaveCompleted}. A leaving node stops probing and syncing, but
     * still answers requests.
     *
     * @param waitNanos the maximum time to wait for the acknowledgements
     */
    public void leave(long nowNanos, long waitNanos) {
        setTime(nowNanos);
        if (!isLeaveRequested) {
            isLeaveRequested = true;
            leaveIfReady(context.timers().elapsedNanos() + waitNanos);
        }
        applyMemberChanges();
    }

    /** A node that is still joining also waits for the join to finish, so that its events can be delivered. */
    private void leaveIfReady(long endNanos) {
        Publisher publisher = applicationMessages.publisher();
        boolean mustWait = publisher.hasPublished()
                && (joiner.expectsMembers() || !publisher.unconfirmedMembers().isEmpty());
        if (mustWait && context.timers().elapsedNanos() < endNanos) {
            context.timers().schedule(LEAVE_CHECK_NANOS, () -> leaveIfReady(endNanos));
            return;
        }
        publisher.giveUp();
        membership.localMember().leave();
        propagation.stop();
    }

    /**
     * Returns the size in bytes of this node's published events that some members have yet to
     * acknowledge.
     */
    public long eventBacklogBytes() {
        return applicationMessages.publisher().backlogBytes(joiner.expectsMembers());
    }

    /** This node's own id. */
    public NodeId self() {
        return membership.members().self().id();
    }

    /** Returns the latest traffic with each of the other members. */
    public List<MemberTraffic> traffic() {
        return membership.members().all().stream()
                .skip(1)
                .map(it -> it.traffic(context.now()))
                .toList();
    }

    /** Whether this node has just started, and expects to learn of further members. */
    public boolean expectsMembers() {
        return joiner.expectsMembers();
    }

    /** Returns whether this node has received a peer's member list. */
    public boolean hasViewOfPeer() {
        return membership.members().join().hasViewOfPeer();
    }

    /** Returns the last few nodes whose pings have arrived at this node's advertised address. */
    public List<Address> reachedBy() {
        return membership.localMember().reachability().pingedBy();
    }

    /** Returns this node's progress in joining the cluster. */
    public JoinProgress.State joinState() {
        return membership.members().join().state();
    }

    /** Number of other live members. */
    public int peers() {
        return membership.members().live().size();
    }

    /** Hash of the live members and their metadata. Nodes that agree have equal hashes. */
    public long viewHash() {
        return membership.members().viewHash();
    }

    /** How unreliable this node considers itself: 0 is healthy, higher is worse. */
    public int localHealth() {
        return failureDetector.localHealth();
    }

    /** Whether this node seems cut off. If so, missing replies do not make members DEAD. */
    public boolean isIsolated() {
        return failureDetector.isIsolated();
    }

    private void setTime(long nowNanos) {
        long pauseNanos = context.timers().advanceTo(nowNanos, PAUSE_THRESHOLD_NANOS);
        if (pauseNanos > 0) {
            paused(pauseNanos);
        }
    }

    private void paused(long pauseNanos) {
        context.listeners().notify(l -> l.processPaused(pauseNanos));
        failureDetector.wasPaused();
        membership.members().rejoinHandler().paused(pauseNanos);
        applyMemberChanges();
        // After a very long pause, rejoin from scratch. Peers may soon forget the members that died
        // meanwhile, and this node would then reintroduce them as alive.
        if (pauseNanos >= context.config().nanos(FORGET_AFTER) / 2) {
            isDrainingOldPackets = true;
            rejoin();
        }
    }

    /**
     * Forgets all members and joins again after a long pause. Otherwise, this node could report
     * members as alive that died during the pause and that others have already forgotten.
     */
    private void rejoin() {
        membership.members().join().startRejoin();
        membership.forgetAll();
        applyMemberChanges();

        joiner.start();
    }
}
