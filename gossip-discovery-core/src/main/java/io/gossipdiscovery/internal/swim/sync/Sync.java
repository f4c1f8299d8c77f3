package io.gossipdiscovery.internal.swim.sync;

import static io.gossipdiscovery.internal.config.Setting.SYNC_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.SYNC_QUIET;

import io.gossipdiscovery.internal.swim.gossip.Gossiper;
import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.gossip.ProtocolPart;
import io.gossipdiscovery.internal.swim.membership.JoinProgress;
import io.gossipdiscovery.internal.swim.membership.MemberChange;
import io.gossipdiscovery.internal.swim.membership.Membership;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import io.gossipdiscovery.internal.swim.runtime.Timers.Timer;
import io.gossipdiscovery.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Repairs differences between member lists that arise when gossip is lost (anti-entropy). Every
 * ping carries a hash of the sender's member list (its view). If two hashes still differ after
 * gossip has had time to arrive, the two nodes exchange the differing entries.
 */
public final class Sync extends ProtocolPart {
    /**
     * To avoid repeating useless syncs of the member list, each sync that changes nothing doubles
     * the pause before the next one. This is the maximum number of doublings.
     */
    private static final int MAX_BACKOFF = 5;

    /**
     * The maximum number of sync intervals for which a sync is postponed because gossip is still
     * delivering changes. They are counted from the last time that this node's member list matched
     * a peer's.
     */
    private static final int MAX_INTERVALS_WITHOUT_MATCH = 2;

    private final Membership membership;
    private final Gossiper gossiper;
    private final JoinProgress join;
    private final SyncResponder responder;
    private final MemberListCatchUp catchUp;
    private final MetadataFetcher metadataFetcher;

    /** The latest sync that this node started. */
    private @Nullable SyncExchange exchange;

    private long startedNanos = Timers.NEVER;
    private long lastEqualViewNanos;
    private int fruitlessSyncs;
    private int attempts;

    private final Timer compareAgain = new Timer();

    public Sync(SwimContext context, Membership membership, PacketSender sender, Gossiper gossiper, Joiner joiner) {
        super(context, membership.members(), sender);
        this.membership = membership;
        this.gossiper = gossiper;
        this.join = members.join();
        this.catchUp = new MemberListCatchUp(context, members, sender, joiner);
        this.responder = new SyncResponder(context, members, sender);
        this.metadataFetcher = new MetadataFetcher(context, membership, sender);
    }

    /**
     * If the sender of a packet is unknown, adds it as a member. Unless a sync ran recently, also
     * exchanges member lists with it.
     */
    public void addSender(Packet packet) {
        NodeId node = packet.sender();
        if (join.isGrowing()) {
            catchUp.start();
        }
        TrackedMember member = members.get(node.address());
        if (member != null && member.id().generation() >= node.generation()) {
            return;
        }
        boolean isAlone = members.live().isEmpty();
        // A seed answers the first ping of a joining node with a Pull message. Do not add the seed
        // as a member until it has answered the sync request too. Otherwise, many joining nodes
        // would probe a busy seed and might declare it dead. If syncing keeps failing, add the seed
        // anyway, because probes can reveal the cause.
        boolean waitsForReply =
                isAlone && packet.message() instanceof Message.Pull && attempts < SyncExchange.Path.values().length;
        if (member == null && !waitsForReply) {
            membership.findOrAdd(node);
        }
        if (isAlone) {
            catchUp.start();
        }
        if ((isAlone || !join.isGrowing()) && pauseIsOver(0)) {
            start(packet);
        }
    }

    /**
     * When this node's metadata changes, sends it directly to the last sync partner, which is
     * usually a seed. New nodes copy the seed's member list, so they then get the change too. This
     * happens only while many nodes are joining, or while this node has no peers yet.
     */
    public void memberChanged(MemberChange change) {
        boolean isOwnMetadata = change.member() == members.self() && change.cause() instanceof Rumor.MetadataVersion;
        if (isOwnMetadata
                && exchange != null
                && (join.isGrowing() || members.live().isEmpty())) {
            sender.sendOwnMetadata(exchange.partner());
        }
    }

    /**
     * Handles the messages with which nodes synchronize their member lists. Pings, acks and
     * requests for gossip carry a hash of the sender's list; if it differs from this node's hash, a
     * sync may be started.
     */
    public void handle(Packet packet) {
        Message message = packet.message();
        if (members.rejoinHandler().takeSyncRequest()) {
            syncBeforeRefuting(packet);
        } else if (message instanceof Message.Ack ack && ack.viewHash() == members.viewHash()) {
            members.rejoinHandler().viewConfirmed();
        }
        if (message instanceof Message.Ping ping) {
            compareViews(packet, ping.viewHash());
        } else if (message instanceof Message.Ack ack) {
            compareViews(packet, ack.viewHash());
        } else if (message instanceof Message.Pull pull) {
            compareViews(packet, pull.viewHash());
        } else if (message instanceof Message.SyncRequest request) {
            responder.handleRequest(packet, request);
        } else if (message instanceof Message.SyncReply reply) {
            handleReply(packet, reply);
        } else if (message instanceof Message.MetadataRequest request) {
            responder.handleMetadataRequest(packet, request);
        }
    }

    /**
     * Synchronizes the member list with the peer that reported this node as suspect or dead. This
     * node waits until its list is up to date before it announces that it is alive.
     *
     * <p>The peer does not answer a sync request if both lists are already equal. To detect that
     * case, this node also sends a ping, whose reply contains the hash of the peer's list.
     */
    private void syncBeforeRefuting(Packet packet) {
        attempts = 0;
        start(packet);
        TrackedMember member = members.getLive(packet.sender());
        if (member != null) {
            sender.pingWithoutProbe(member, false);
        }
    }

    /** Compares a peer's member list hash with this node's, and starts a sync if needed. */
    private void compareViews(Packet packet, long viewHash) {
        NodeId node = packet.sender();
        gossiper.peerHashReceived(viewHash);
        if (members.getLive(node) == null) {
            return;
        }
        boolean areEqual = viewHash == members.viewHash();
        context.listeners().notify(l -> l.viewsCompared(node, areEqual));
        boolean mustCatchUp = catchUp.hashReceived(node, viewHash);
        if (areEqual) {
            join.viewMatched();
            lastEqualViewNanos = context.now();
            fruitlessSyncs = 0;
            attempts = 0;

            compareAgain.cancel();
            return;
        }
        if (membership.lastChangeNanos() > startedNanos) {
            fruitlessSyncs = 0; // reset the backoff, as the member list has changed
            attempts = 0;
        }
        if (mustCatchUp) {
            start(packet);
        } else if (!join.isGrowing()) {
            startOrCompareLater(packet);
        }
    }

    private void startOrCompareLater(Packet packet) {
        long busyNanos = context.timers().busyNanos(); // extra gossip delay under load
        boolean isQuiet = context.now() - membership.lastChangeNanos() >= config.nanos(SYNC_QUIET) + busyNanos;
        boolean isOverdue = context.now() - lastEqualViewNanos
                >= MAX_INTERVALS_WITHOUT_MATCH * (config.nanos(SYNC_INTERVAL) + busyNanos);
        if ((isQuiet || isOverdue) && pauseIsOver(fruitlessSyncs)) {
            fruitlessSyncs = Math.min(fruitlessSyncs + 1, MAX_BACKOFF);
            start(packet);
        } else if (!compareAgain.isSet()) {
            scheduleComparison(packet.sender());
        }
    }

    /**
     * Called when a peer's member list differs from this node's, but it is too early to sync.
     * Schedules a ping to compare the lists' hashes again, rather than waiting for the next probe.
     */
    private void scheduleComparison(NodeId node) {
        long settledNanos = membership.lastChangeNanos() + config.nanos(SYNC_QUIET);
        long pauseEndNanos = startedNanos + (config.nanos(SYNC_INTERVAL) << fruitlessSyncs);
        long waitNanos = Math.max(settledNanos, pauseEndNanos) - context.now();
        context.timers()
                .set(
                        compareAgain,
                        Math.max(waitNanos, config.nanos(SYNC_QUIET) / 4)
                                + context.timers().busyNanos(),
                        () -> {
                            TrackedMember member = members.getLive(node);
                            if (member != null && !membership.localMember().isLeaving()) {
                                sender.pingWithoutProbe(member, false);
                            }
                        });
    }

    private boolean pauseIsOver(int backoff) {
        return context.now() - startedNanos >= config.nanos(SYNC_INTERVAL) << backoff;
    }

    /** Starts a sync with the sender of a packet. */
    private void start(Packet cause) {
        if (membership.localMember().isLeaving()) {
            return;
        }
        // Add jitter, so that nodes do not all sync at the same time.
        startedNanos = context.now() + context.random().nextLong(config.nanos(SYNC_INTERVAL) / 4);

        context.listeners().notify(l -> l.syncStarted());
        // Most pings by TCP follow unanswered ones by UDP, so they suggest that UDP is blocked.
        SyncExchange.Path path = cause.transport() == TransportKind.TCP
                ? SyncExchange.Path.TCP_ONLY
                : SyncExchange.Path.ofAttempt(attempts);
        attempts++;
        NodeId node = cause.sender();
        TransportKind transport = path == SyncExchange.Path.TCP_ONLY ? TransportKind.TCP : TransportKind.UDP;
        exchange = new SyncExchange(context, members, sender, node, path);
        sender.sendSyncRequest(transport, node, exchange.request(), join.isCatchingUp());
    }

    /**
     * Handles a peer's reply to this node's sync request by sending the member data that the peer
     * lacks. The data in the reply has already been merged into this node's member list.
     */
    private void handleReply(Packet packet, Message.SyncReply reply) {
        if (exchange != null && !membership.localMember().isLeaving()) {
            if (exchange.isAnsweredBy(packet, reply)) {
                join.syncAnswered();
                catchUp.syncAnswered();
                // The member list is now up to date. If this node was waiting for that before
                // refuting a suspicion, let it refute now. The answer sent below then already says
                // that this node is alive.
                members.rejoinHandler().viewConfirmed();
                exchange.handleReply(packet, reply);
            }
            if (join.isCatchingUp()) {
                // The sync worked, so do not fall back to UDP only or TCP only.
                attempts = 0;
            }
        }
    }

    /** If a packet mentions metadata that this node lacks, asks the packet's sender for it. */
    public void fetchMetadata(Packet packet) {
        boolean isUdpOnly = exchange != null && exchange.isUdpOnly();
        metadataFetcher.fetch(packet, isUdpOnly);
    }
}
