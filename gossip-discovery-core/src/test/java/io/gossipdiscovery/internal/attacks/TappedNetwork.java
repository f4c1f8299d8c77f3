package io.gossipdiscovery.internal.attacks;

import io.gossipdiscovery.internal.node.Network;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.TcpOutcome;
import io.gossipdiscovery.internal.transport.EventLoopThread;
import io.gossipdiscovery.internal.transport.Transport;
import io.gossipdiscovery.internal.transport.TransportListener;
import io.gossipdiscovery.model.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

/**
 * The sockets of some nodes, with an attacker on the way. The attacker records all packets, and can
 * drop, alter, divert and repeat them, under any sender address.
 */
final class TappedNetwork implements Network {
    /** A packet on the way. If the nodes have a key, its bytes are encrypted. */
    record Sent(TransportKind transport, Address from, Address to, byte[] bytes) {
        Sent withTo(Address other) {
            return new Sent(transport, from, other, bytes);
        }

        Sent withFrom(Address other) {
            return new Sent(transport, other, to, bytes);
        }

        Sent withBytes(byte[] other) {
            return new Sent(transport, from, to, other);
        }
    }

    private final Map<Address, Tap> taps = new ConcurrentHashMap<>();
    private final Queue<Sent> recorded = new ConcurrentLinkedQueue<>();
    private volatile Function<Sent, List<Sent>> attack = List::of;

    /** Returns all packets that nodes have sent so far, whether they arrived or not. */
    List<Sent> recorded() {
        return List.copyOf(recorded);
    }

    /** From now on, the packets that this function returns arrive instead of the one sent. */
    void attack(Function<Sent, List<Sent>> attack) {
        this.attack = attack;
    }

    /** Hands a packet to a node, as if it had arrived from the network. */
    void deliver(Sent packet) {
        Tap tap = taps.get(packet.to());
        if (tap != null) {
            tap.receive(packet);
        }
    }

    @Override
    public Transport bind(EventLoopThread eventLoop, InetAddress ip, int port) throws IOException {
        Transport sockets = Network.SOCKETS.bind(eventLoop, ip, port);
        return new Tap(eventLoop, sockets, Address.of(ip, sockets.port()));
    }

    private final class Tap implements Transport {
        private final EventLoopThread eventLoop;
        private final Transport sockets;
        private final Address self;
        private TransportListener listener;

        private Tap(EventLoopThread eventLoop, Transport sockets, Address self) {
            this.eventLoop = eventLoop;
            this.sockets = sockets;
            this.self = self;
        }

        @Override
        public void sendUdp(Address to, ByteBuffer packet) {
            if (passes(TransportKind.UDP, to, packet)) {
                sockets.sendUdp(to, packet);
            }
        }

        /** The attacker accepts a connection that does not reach its target. */
        @Override
        public void sendTcp(Address to, ByteBuffer packet) {
            if (passes(TransportKind.TCP, to, packet)) {
                sockets.sendTcp(to, packet);
            } else {
                eventLoop.execute(() -> listener.tcpChanged(to, TcpOutcome.ACCEPTED));
            }
        }

        @Override
        public void openLifeline(Address to, ByteBuffer packet) {
            if (passes(TransportKind.TCP, to, packet)) {
                sockets.openLifeline(to, packet);
            }
        }

        /** Shows a packet to the attacker. Returns whether the packet itself may go on. */
        private boolean passes(TransportKind transport, Address to, ByteBuffer packet) {
            byte[] bytes = new byte[packet.remaining()];
            packet.get(packet.position(), bytes);
            Sent sent = new Sent(transport, self, to, bytes);
            recorded.add(sent);
            boolean passes = false;
            for (Sent other : attack.apply(sent)) {
                if (other == sent) {
                    passes = true;
                } else {
                    deliver(other);
                }
            }
            return passes;
        }

        private void receive(Sent packet) {
            try {
                eventLoop.execute(() ->
                        listener.packetReceived(packet.transport(), packet.from(), ByteBuffer.wrap(packet.bytes())));
            } catch (RejectedExecutionException e) {
                // the node is closed
            }
        }

        @Override
        public void open(TransportListener listener) {
            this.listener = listener;
            sockets.open(listener);
            taps.put(self, this);
        }

        @Override
        public void closeLifeline(Address to) {
            sockets.closeLifeline(to);
        }

        @Override
        public int port() {
            return sockets.port();
        }

        @Override
        public void flush() {
            sockets.flush();
        }

        @Override
        public void close() {
            taps.remove(self, this);
            sockets.close();
        }
    }
}
