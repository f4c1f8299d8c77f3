package io.gossipdiscovery.internal.swim;

import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.RumorCodec;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Writes what this node knows into packets, for one request of a read-only client. */
final class ReadOnlyResponseWriter {
    /** The size of each part of a reply. Larger parts cost twice as much to copy and to encrypt. */
    static final int PART_BYTES = 64 << 10;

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

    /** Returns the packets that carry the reply to a request. */
    List<ByteBuffer> reply(byte[] content) {
        int start = 0;
        do {
            int end = Math.min(content.length, start + PART_BYTES);
            byte[] part = Arrays.copyOfRange(content, start, end);
            packets.add(begin(new Message.ReadResponse(packets.size(), end == content.length, part))
                    .finish());
            start = end;
        } while (start < content.length);
        return packets;
    }

    /** Returns the packet that tells a client which wire versions this node speaks. */
    List<ByteBuffer> versionNotice() {
        return List.of(begin(WireVersions.NONE, new Message.Unknown()).finish());
    }

    /**
     * Begins a packet in its own buffer, because all packets of an answer are returned together.
     */
    private PacketWriter begin(Message message) {
        return begin(request.version(), message);
    }

    private PacketWriter begin(int version, Message message) {
        PacketWriter packet = new PacketWriter(context.config().cluster(), WireFormat.MAX_TCP_BYTES);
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
