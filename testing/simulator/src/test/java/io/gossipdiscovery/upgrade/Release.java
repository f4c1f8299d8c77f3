package io.gossipdiscovery.upgrade;

import static io.gossipdiscovery.internal.config.Setting.PACKET_BYTES;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.Outbox;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.sim.SwimProtocol;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32C;

/**
 * An invented release: our protocol with other wire versions, whose packets are rewritten as
 * docs/internals/wire-format.md describes them.
 *
 * @param hasAdditions whether it sends a new field in each message and rumor, a new rumor, and a
 *     new message in place of gossip
 * @param breaksRules whether it puts the new field of a message in front of the old ones
 */
record Release(WireVersions versions, boolean hasAdditions, boolean breaksRules) {
    static final Release CURRENT = new Release(WireVersions.CURRENT, false, false);

    private static final int VERSION_AT = 14;

    /** The size of the header, for a sender with an IPv4 address. */
    private static final int MESSAGE_AT = 40;

    private static final int GOSSIP = 5;
    private static final byte NEW_KIND = (byte) 200;
    private static final byte[] NEW_FIELD = {-1, 2, 3};

    static Release speaking(int lowest, int highest) {
        return new Release(new WireVersions(lowest, highest), true, false);
    }

    /** Creates a process, which tells {@code sent} the receiver and version of each packet. */
    SwimProtocol create(
            NodeId self,
            NodeConfig config,
            RandomGenerator random,
            Outbox outbox,
            BiConsumer<Address, Integer> sent,
            SwimListener... listeners) {
        Outbox rewriting = new Outbox() {
            @Override
            public void sendUdp(Address to, ByteBuffer packet) {
                outbox.sendUdp(to, send(to, packet, config.get(PACKET_BYTES) - WireFormat.ENCRYPTION_BYTES));
            }

            @Override
            public void sendTcp(Address to, ByteBuffer packet) {
                outbox.sendTcp(to, send(to, packet, Integer.MAX_VALUE));
            }

            @Override
            public void openLifeline(Address to, ByteBuffer packet) {
                outbox.openLifeline(to, send(to, packet, Integer.MAX_VALUE));
            }

            @Override
            public void closeLifeline(Address to) {
                outbox.closeLifeline(to);
            }

            private ByteBuffer send(Address to, ByteBuffer packet, int maxBytes) {
                int version = packet.get(VERSION_AT);
                sent.accept(to, version);
                if (!hasAdditions || version == WireVersions.NONE) {
                    return packet;
                }
                ByteBuffer longer = rewrite(packet.duplicate());
                return longer.remaining() <= maxBytes ? longer : packet;
            }
        };
        return new SwimProtocol(self, config, versions, random, rewriting, listeners);
    }

    private ByteBuffer rewrite(ByteBuffer in) {
        ByteBuffer out = ByteBuffer.allocate(2 * in.remaining());
        out.put(in.slice(0, MESSAGE_AT));
        byte kind = in.position(MESSAGE_AT).get();
        byte[] fields = readGroup(in);
        out.put(kind == GOSSIP ? NEW_KIND : kind);
        writeGroup(out, breaksRules ? NEW_FIELD : fields, breaksRules ? fields : NEW_FIELD);
        writeGroup(out.put(NEW_KIND), NEW_FIELD, NEW_FIELD);
        while (in.hasRemaining()) {
            writeGroup(out.put(in.get()), readGroup(in), NEW_FIELD);
        }
        CRC32C checksum = new CRC32C();
        checksum.update(out.array(), 6, out.position() - 6);
        out.putInt(2, (int) checksum.getValue());
        return ByteBuffer.wrap(Arrays.copyOf(out.array(), out.position()));
    }

    private static byte[] readGroup(ByteBuffer in) {
        int length = 0;
        byte next = -1;
        for (int shift = 0; next < 0; shift += 7) {
            next = in.get();
            length |= (next & 0x7f) << shift;
        }
        byte[] fields = new byte[length];
        in.get(fields);
        return fields;
    }

    private static void writeGroup(ByteBuffer out, byte[] first, byte[] second) {
        int length = first.length + second.length;
        for (; length > 0x7f; length >>>= 7) {
            out.put((byte) (length | 0x80));
        }
        out.put((byte) length).put(first).put(second);
    }
}
