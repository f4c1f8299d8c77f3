package io.gossipdiscovery.sim.memberlist;

import io.gossipdiscovery.internal.swim.runtime.Outbox;
import io.gossipdiscovery.model.Address;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Builds packets. Messages to be gossiped fill the rest of each packet. */
final class Sender {
    /** Size of the header of a packet with several messages. */
    static final int COMPOUND_BYTES = 2;

    /** Size of the length before each message. */
    static final int LENGTH_BYTES = 2;

    /** Size of the checksum in a gossip packet. */
    private static final int CHECKSUM_BYTES = 5;

    private final Settings settings;
    private final Outbox outbox;
    private final BroadcastQueue broadcasts;
    private final ByteBuffer packet = ByteBuffer.allocate(4096);
    private int transmits = 1;

    Sender(Settings settings, Outbox outbox, BroadcastQueue broadcasts) {
        this.settings = settings;
        this.outbox = outbox;
        this.broadcasts = broadcasts;
    }

    void setClusterSize(int nodes) {
        transmits = settings.transmits(nodes);
    }

    /** Sends messages, and gossip in the remaining space. */
    void send(Address to, Message... messages) {
        List<Message> all = new ArrayList<>(List.of(messages));
        int left = room();
        for (Message message : messages) {
            left -= message.bytes() + LENGTH_BYTES;
        }
        all.addAll(broadcasts.take(left, LENGTH_BYTES, transmits));
        write(to, all, 0);
    }

    /** Sends gossip only. Returns false if there was none. */
    boolean gossip(Address to) {
        List<Message> all = broadcasts.take(room() - CHECKSUM_BYTES, LENGTH_BYTES, transmits);
        if (!all.isEmpty()) {
            write(to, all, CHECKSUM_BYTES);
        }
        return !all.isEmpty();
    }

    void stream(Address to, Message message) {
        packet.clear();
        message.write(packet);
        outbox.sendTcp(to, packet.flip());
    }

    private int room() {
        return settings.packetBytes() - settings.sealBytes() - COMPOUND_BYTES;
    }

    private void write(Address to, List<Message> messages, int extra) {
        packet.clear();
        if (messages.size() == 1) {
            messages.get(0).write(packet);
        } else {
            packet.put((byte) Message.COMPOUND).put((byte) messages.size());
            for (Message message : messages) {
                packet.putShort((short) message.bytes());
                message.write(packet);
            }
        }
        for (int i = 0; i < extra + settings.sealBytes(); i++) {
            packet.put((byte) 0);
        }
        outbox.sendUdp(to, packet.flip());
    }
}
