package io.gossipdiscovery.swim.sync;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberReport;
import io.gossipdiscovery.model.MemberReport.Traffic;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.swim.membership.Contact;
import io.gossipdiscovery.swim.membership.MemberList;
import io.gossipdiscovery.swim.membership.MemberState;
import io.gossipdiscovery.swim.message.Message;
import io.gossipdiscovery.swim.message.PacketWriter;
import io.gossipdiscovery.swim.message.RumorCodec;
import io.gossipdiscovery.swim.message.TransportKind;
import io.gossipdiscovery.swim.message.WireFormat;
import io.gossipdiscovery.swim.runtime.SwimContext;
import io.gossipdiscovery.swim.runtime.Timers;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Writes what this node knows into packets, for one request of a read-only client. */
public final class ReaderAnswer {
    private final SwimContext context;
    private final MemberList members;
    private final NodeId client;
    private final List<ByteBuffer> packets = new ArrayList<>();

    public ReaderAnswer(SwimContext context, MemberList members, NodeId client) {
        this.context = context;
        this.members = members;
        this.client = client;
    }

    /** Returns the packets that tell a read-only client the status and metadata of all members. */
    public List<ByteBuffer> view() {
        PacketWriter packet = begin(new Message.View(0, false));
        for (MemberState member : members.all()) {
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
     * @param about address of the one member to report, including its history. If null, the report
     *     covers the other members of the cluster and omits their histories
     * @param history looks up what happened to the member at an address
     */
    public List<ByteBuffer> report(
            @Nullable Address about, Function<Address, List<String>> history) {
        List<MemberReport> reports =
                members.all().stream()
                        .filter(
                                m ->
                                        about == null
                                                ? m != members.self()
                                                : m.address().equals(about))
                        .limit(Message.Report.MAX_MEMBERS)
                        .map(m -> report(m, about == null ? List.of() : history.apply(about)))
                        .toList();
        return List.of(begin(new Message.Report(reports)).finish());
    }

    private MemberReport report(MemberState member, List<String> history) {
        return new MemberReport(
                member.id(),
                member.status(),
                traffic(member.contact().traffic(TransportKind.UDP)),
                traffic(member.contact().traffic(TransportKind.TCP)),
                history);
    }

    private Traffic traffic(Contact.Traffic traffic) {
        return new Traffic(age(traffic.unansweredNanos), age(traffic.receivedNanos));
    }

    private @Nullable Duration age(long nanos) {
        return nanos == Timers.NEVER ? null : Duration.ofNanos(context.now() - nanos);
    }

    /**
     * Begins a packet in its own buffer, because all packets of an answer are returned together.
     */
    private PacketWriter begin(Message message) {
        PacketWriter packet =
                new PacketWriter(context.config().cluster(), WireFormat.MAX_TCP_BYTES);
        packet.begin(members.self().id(), client.generation(), message);
        return packet;
    }
}
