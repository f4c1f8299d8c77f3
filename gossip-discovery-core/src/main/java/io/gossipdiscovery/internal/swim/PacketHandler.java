package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;

import io.gossipdiscovery.internal.swim.events.ApplicationMessages;
import io.gossipdiscovery.internal.swim.failuredetector.FailureDetector;
import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.gossip.ProtocolPart;
import io.gossipdiscovery.internal.swim.membership.Membership;
import io.gossipdiscovery.internal.swim.membership.PeerObservations;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.InvalidPacketException;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.PacketReader;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import io.gossipdiscovery.internal.swim.sync.Sync;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Handles a packet in three steps: read it, merge its rumors, answer its message. */
final class PacketHandler extends ProtocolPart {
    /**
     * If a packet has more rumors than this, they are merged but not passed on. Such a packet is a
     * bulk repair of this node's member list, and other nodes probably know its contents.
     */
    static final int MAX_GOSSIPED_RUMORS = 80;

    private final Membership membership;
    private final FailureDetector failureDetector;
    private final Sync sync;
    private final ApplicationMessages applicationMessages;
    private final PacketReader reader;

    PacketHandler(
            SwimContext context,
            Membership membership,
            PacketSender sender,
            FailureDetector failureDetector,
            Sync sync,
            ApplicationMessages applicationMessages) {
        super(context, membership.members(), sender);
        this.membership = membership;
        this.failureDetector = failureDetector;
        this.sync = sync;
        this.applicationMessages = applicationMessages;
        this.reader = new PacketReader(config.cluster(), context.wireVersions());
    }

    /**
     * Decodes a packet. Returns null if it is invalid or addressed to an earlier process at this
     * address. If the packet only asks for this node's id, sends the id and also returns null.
     */
    @Nullable
    Packet read(TransportKind transport, Address from, ByteBuffer bytes) {
        Packet packet;
        try {
            packet = reader.read(transport, from, bytes);
        } catch (InvalidPacketException e) {
            context.reject(from, e.reason());
            return null;
        }
        NodeId self = members.self().id();
        if (packet.sender().address().equals(self.address())) {
            membership.localMember().takeGenerationAbove(packet.sender().generation());
            context.reject(from, DropReason.OWN_ADDRESS);
            return null;
        }
        sender.rememberVersions(packet);
        if (!context.wireVersions().contains(packet.header().version())) {
            handleOtherVersion(packet);
            return null;
        }
        if (packet.message() instanceof Message.Unknown) {
            context.reject(from, DropReason.UNKNOWN_MESSAGE);
        }
        if (packet.message() instanceof Message.Ping) {
            membership.localMember().reachability().pingReceived(packet.sender().address());
        }
        if (packet.targetGeneration() == WireFormat.ANY_GENERATION) {
            if (packet.message() instanceof Message.Ping) {
                context.listeners().notify(l -> l.askedForId(from));
                sender.replyWithOwnId(packet);
            }
            return null;
        }
        if (packet.targetGeneration() != self.generation()) {
            if (packet.message() instanceof Message.Ping ping) {
                Message answer = new Message.Replaced(ping.sequence(), packet.targetGeneration());
                sender.reply(packet, answer);
            }
            context.reject(from, DropReason.WRONG_GENERATION);
            return null;
        }
        Address source = packet.sender().address();
        if (packet.message() instanceof Message.Replaced && members.get(source) == null) {
            // This node pinged a former member, but a different process now uses that address and
            // has replied. Drop the reply, because nothing shows that the new process is meant to
            // join this cluster.
            members.former().strangerAnswered(source);
            return null;
        }
        return packet;
    }

    /**
     * Handles a packet in a wire version that this node does not support, by telling the sender
     * which versions it does support.
     */
    private void handleOtherVersion(Packet packet) {
        WireVersions own = context.wireVersions();
        WireVersions theirs = packet.header().spoken();
        boolean isConflict = own.highestCommon(theirs) == WireVersions.NONE;
        if (isConflict) {
            context.reject(packet.from(), DropReason.VERSION);
            context.listeners()
                    .notify(l ->
                            l.versionsConflict(packet.from(), packet.sender().address(), own, theirs));
        }
        if (packet.header().isVersionNotice()) {
            return;
        }
        if (isConflict) {
            sender.sendVersionNotice(packet);
        } else {
            // The reply's header lists the supported versions.
            sender.replyWithOwnId(packet);
        }
    }

    /**
     * Merges the rumors of a packet into what this node knows, and asks the sender for metadata
     * that a rumor announces but does not contain.
     */
    void merge(Packet packet) {
        boolean mustGossip = packet.rumors().size() <= MAX_GOSSIPED_RUMORS
                && !(packet.message() instanceof Message.Announcement)
                && !(packet.message() instanceof Message.SyncReply
                        && members.join().isCatchingUp());
        boolean repeatsRefutedSuspicion = false;
        for (Rumor rumor : packet.rumors()) {
            if (rumor instanceof Rumor.StatusRumor status) {
                repeatsRefutedSuspicion |= membership.localMember().hasRefuted(status);
                membership.merge(status, mustGossip);
            } else if (rumor instanceof Rumor.Metadata metadata) {
                membership.merge(metadata, mustGossip);
            } else if (rumor instanceof Rumor.MetadataDelta delta) {
                membership.merge(delta, mustGossip);
            } else if (rumor instanceof Rumor.MetadataVersion announced) {
                membership.localMember().merge(announced);
            }
        }
        if (repeatsRefutedSuspicion) {
            // Tell the sender again that we are alive.
            sender.sendOwnStatus(packet.sender());
        }
        sync.fetchMetadata(packet);
        sync.addSender(packet);
    }

    /**
     * Answers a read-only client, which queries the cluster without joining it. Returns the reply
     * packets, or an empty list if the request is invalid. If this node does not know the request's
     * type or protocol version, it replies with the protocol versions that it supports.
     */
    List<ByteBuffer> answerReader(Address from, ByteBuffer bytes, Function<byte[], Optional<byte[]>> requests) {
        try {
            Packet packet = reader.read(TransportKind.TCP, from, bytes);
            ReadOnlyResponseWriter answer = new ReadOnlyResponseWriter(context, members, packet.header());
            Optional<byte[]> reply = packet.message() instanceof Message.ReadRequest request
                    ? requests.apply(request.content())
                    : Optional.empty();
            if (reply.isPresent()) {
                return answer.reply(reply.get());
            }
            if (packet.message() instanceof Message.Unknown || packet.message() instanceof Message.ReadRequest) {
                boolean isConflict =
                        context.wireVersions().highestCommon(packet.header().spoken()) == WireVersions.NONE;
                context.reject(from, isConflict ? DropReason.VERSION : DropReason.UNKNOWN_MESSAGE);
                return answer.versionNotice();
            }
            return packet.message() instanceof Message.ViewRequest ? answer.view() : List.of();
        } catch (InvalidPacketException e) {
            context.reject(from, e.reason());
            return List.of();
        }
    }

    /**
     * Answers pings and requests for gossip. Then passes the packet to {@link FailureDetector},
     * {@link Sync} and {@link ApplicationMessages}, which each handle their own message types.
     */
    void answer(Packet packet) {
        recordArrival(packet);
        Message message = packet.message();
        if (message instanceof Message.Ping ping) {
            context.listeners().notify(l -> l.probedBy(packet.sender()));
            sender.reply(packet, sender.ack(packet.sender(), ping.sequence()));
        } else if (message instanceof Message.Pull pull && pull.viewHash() != members.viewHash()) {
            sender.sendGossip(packet.sender());
        } else if (message instanceof Message.SyncRequest request) {
            probeIfUnproven(packet, request);
        } else if (message instanceof Message.Unreachable at) {
            context.listeners().notify(l -> l.instanceUnreachable(packet.sender(), at.host(), at.port()));
        }
        failureDetector.handle(packet);
        sync.handle(packet);
        applicationMessages.handle(packet);
        sendStatusIfSuspect(packet.sender());
    }

    /** Returns whether this is a ping from a live member, or from its restarted process. */
    boolean isPingOfMember(Packet packet) {
        TrackedMember known = members.get(packet.sender().address());
        return packet.message() instanceof Message.Ping
                && known != null
                && (known.id().generation() < packet.sender().generation() || members.getLive(packet.sender()) != null);
    }

    private void recordArrival(Packet packet) {
        TrackedMember member = members.get(packet.sender());
        if (member != null) {
            PeerObservations.Traffic traffic = member.contact().traffic(packet.transport());
            traffic.receivedNanos = context.now();
            if (packet.message() instanceof Message.Ack) {
                traffic.unansweredNanos = Timers.NEVER;
            }
        }
    }

    /**
     * Probes a member that requests a member list sync over UDP but has never answered a probe.
     * Large UDP replies go only to members that have answered, because a spoofed request could
     * otherwise flood a third party. The probe lets a real member qualify.
     */
    private void probeIfUnproven(Packet packet, Message.SyncRequest request) {
        TrackedMember asker = members.getLive(packet.sender());
        if (request.isUdpOnly() && asker != null && !asker.contact().hasAnswered) {
            failureDetector.checkNow(asker.address());
        }
    }

    /**
     * Tells the sender of a packet that this node lists it as SUSPECT, DEAD or LEFT, if that is the
     * case, so that the sender can announce that it is alive.
     */
    private void sendStatusIfSuspect(NodeId node) {
        TrackedMember member = members.get(node.address());
        if (member == null
                || member.status() == MemberStatus.ALIVE
                || member.status() == MemberStatus.LEFT && member.id().equals(node)
                || member.id().generation() < node.generation()) {
            return;
        }
        long sinceNanos = context.now() - member.contact().statusSentNanos;
        if (sinceNanos >= config.nanos(PROBE_TIMEOUT)) {
            sender.sendGossip(node);
        }
    }
}
