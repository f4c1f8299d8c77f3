package io.gossipdiscovery.orders;

import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import java.nio.ByteBuffer;

/** A packet on its way. It may arrive at any later moment, in any order, or never. */
final class PendingPacket {
    final int from;
    final int to;
    final TransportKind transport;

    /** Equal packets have equal hashes. */
    final long hash;

    /** Number of choices that were made before it was sent. */
    final int sentAfterChoices;

    private final byte[] bytes;

    PendingPacket(int from, int to, TransportKind transport, ByteBuffer content, int choices) {
        this.from = from;
        this.to = to;
        this.transport = transport;
        this.sentAfterChoices = choices;
        this.bytes = new byte[content.remaining()];
        content.duplicate().get(bytes);
        long sum = from * 31L + to * 7L + transport.ordinal();
        for (byte b : bytes) {
            sum = sum * 0x100000001b3L ^ b & 0xff;
        }
        this.hash = WireFormat.mix(sum);
    }

    ByteBuffer content() {
        return ByteBuffer.wrap(bytes);
    }
}
