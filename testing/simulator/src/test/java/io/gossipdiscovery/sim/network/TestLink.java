package io.gossipdiscovery.sim.network;

import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.sim.runtime.SimAddresses;
import io.gossipdiscovery.sim.runtime.SimLoop;
import io.gossipdiscovery.sim.trace.Trace;
import io.gossipdiscovery.sim.trace.TraceListener;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;

/** A network with two hosts that count the packets they receive, and check their content. */
final class TestLink {
    private static final int TRAILER_BYTES = 8;

    private final SimLoop loop = new SimLoop();
    private final Counter one = new Counter();
    private final Counter other = new Counter();
    private final SimNetwork network;
    private long sent;

    TestLink(LinkQuality quality) {
        Trace trace = new Trace(loop, node -> "test", null, new TraceListener() {});
        network = new SimNetwork(loop, trace, new SplittableRandom(7), quality, List.of(one, other));
    }

    SimNetwork network() {
        return network;
    }

    /** What the second host received from the first. */
    Counter received() {
        return other;
    }

    /** What the first host received from the second. */
    Counter receivedBack() {
        return one;
    }

    void send(TransportKind transport, int count, int bytes) {
        for (int i = 0; i < count; i++) {
            network.send(transport, 0, SimAddresses.of(1), packet(bytes));
        }
        run();
    }

    void sendBack(int count) {
        for (int i = 0; i < count; i++) {
            network.send(TransportKind.UDP, 1, SimAddresses.of(0), packet(50));
        }
        run();
    }

    private void run() {
        loop.runUntil(loop.nowNanos() + 60_000_000_000L);
    }

    private ByteBuffer packet(int bytes) {
        ByteBuffer packet = ByteBuffer.allocate(bytes);
        long number = sent++;
        packet.putLong(0, number);
        packet.putLong(bytes - TRAILER_BYTES, ~number);
        for (int i = 8; i < bytes - TRAILER_BYTES; i++) {
            packet.put(i, (byte) (number * i));
        }
        return packet;
    }

    /** Counts packets. */
    final class Counter implements Host {
        private int count;
        private int intactCount;
        private long lastNanos;
        private long highest = -1;
        private boolean isInOrder = true;

        int count() {
            return count;
        }

        int intactCount() {
            return intactCount;
        }

        long lastNanos() {
            return lastNanos;
        }

        boolean isInOrder() {
            return isInOrder;
        }

        @Override
        public boolean receive(SimPacket packet) {
            ByteBuffer bytes = packet.content();
            count++;
            lastNanos = loop.nowNanos();
            if (bytes.remaining() >= 2 * TRAILER_BYTES && isIntact(bytes)) {
                intactCount++;
                long number = bytes.getLong(0);
                isInOrder &= number >= highest;
                highest = Math.max(highest, number);
            }
            return true;
        }

        private boolean isIntact(ByteBuffer bytes) {
            long number = bytes.getLong(0);
            boolean isIntact = bytes.getLong(bytes.limit() - TRAILER_BYTES) == ~number;
            for (int i = 8; i < bytes.limit() - TRAILER_BYTES && isIntact; i++) {
                isIntact = bytes.get(i) == (byte) (number * i);
            }
            return isIntact;
        }

        @Override
        public Object process() {
            return this;
        }

        @Override
        public boolean isAlive() {
            return true;
        }

        @Override
        public boolean refusesConnections() {
            return false;
        }

        @Override
        public void tcpAccepted(Object process, Address by) {}

        @Override
        public void tcpRefused(Object process, Address by) {}

        @Override
        public void lifelineBroken(Lifeline lifeline) {}
    }
}
