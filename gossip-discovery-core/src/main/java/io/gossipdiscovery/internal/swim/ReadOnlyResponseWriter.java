package io.gossipdiscovery.internal.swim;

import io.gossipdiscovery.internal.report.EndedInstance;
import io.gossipdiscovery.internal.report.MemberDetails;
import io.gossipdiscovery.internal.report.MemberDetails.Traffic;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.PeerObservations;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.RumorCodec;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import io.gossipdiscovery.model.Address;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Writes what this node knows into packets, for one request of a read-only client. */
final class ReadOnlyResponseWriter {
    private final SwimContext context;
    private final MemberList members;
    private final Packet.Header request;
    private final List<ByteBuffer> packets = new ArrayList<>();

    ReadOnlyResponseWriter(SwimContext context, MemberList members, Packet.Header request) {
        this.context = context;
        this.members = members;
        this.request = request;
    }

    /** Returns the packets that tell a read-only client the status and metadata of all members. */
    List<ByteBuffer> view() {
        PacketWriter packet = begin(new Message.View(0, false));
        for (TrackedMember member : members.all()) {
            packet = add(packet, RumorCodec.encode(member.statusRumor(context.now())));
            if (member.metadata() != null) {
                packet = add(packet, RumorCodec.encode(member.metadataRumor()));
            }
        }
        packets.add(packet.finish());
        packets.add(begin(new Message.View(packets.size(), true)).finish());
        return packets;
    }

    private PacketWriter add(PacketWriter packet, byte[] rumor) {
        if (packet.add(rumor)) {
            return packet;
        }
        packets.add(packet.finish());
        PacketWriter next = begin(new Message.View(packets.size(), false));
        next.add(rumor);
        return next;
    }

    /**
     * Returns the packets that tell a read-only client about members: their status and their latest
     * UDP and TCP traffic with this node.
     *
     * @param about the address of a single member to describe, including its history. If null, the
     *     answer describes this node's peers without their histories
     * @param history looks up what happened to the member at an address
     */
    List<ByteBuffer> details(@Nullable Address about, Function<Address, List<String>> history) {
        List<MemberDetails> details =
                members.all().stream()
                        .filter(
                                m ->
                                        about == null
                                                ? m != members.self()
                                                : m.address().equals(about))
                        .limit(Message.Details.MAX_MEMBERS)
                        .map(m -> details(m, about == null ? List.of() : history.apply(about)))
                        .toList();
        return List.of(begin(new Message.Details(details)).finish());
    }

    /**
     * Returns the packet that tells a read-only client which instances have recently stopped or
     * been deregistered.
     */
    List<ByteBuffer> ended(List<EndedInstance> instances) {
        return List.of(begin(new Message.Ended(instances)).finish());
    }

    /** Returns the packet that tells a client which wire versions this node speaks. */
    List<ByteBuffer> versionNotice() {
        return List.of(begin(WireVersions.NONE, new Message.Unknown()).finish());
    }

    private MemberDetails details(TrackedMember member, List<String> history) {
        return new MemberDetails(
                member.id(),
                member.status(),
                traffic(member.contact().traffic(TransportKind.UDP)),
                traffic(member.contact().traffic(TransportKind.TCP)),
                history);
    }

    private Traffic traffic(PeerObservations.Traffic traffic) {
        return new Traffic(age(traffic.unansweredNanos), age(traffic.receivedNanos));
    }

    private @Nullable Duration age(long nanos) {
        return nanos == Timers.NEVER ? null : Duration.ofNanos(context.now() - nanos);
    }

    /**
     * Begins a packet in its own buffer, because all packets of an answer are returned together.
     */
    private PacketWriter begin(Message message) {
        return begin(request.version(), message);
    }

    private PacketWriter begin(int version, Message message) {
        PacketWriter packet =
                new PacketWriter(context.config().cluster(), WireFormat.MAX_TCP_BYTES);
        packet.begin(
                new Packet.Header(
                        version,
                        context.wireVersions(),
                        members.self().id(),
                        request.sender().generation()),
                message);
        return packet;
    }
}
