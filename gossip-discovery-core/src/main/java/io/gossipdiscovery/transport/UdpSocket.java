package io.gossipdiscovery.transport;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.swim.message.Rejection;
import io.gossipdiscovery.swim.message.TransportKind;
import io.gossipdiscovery.transport.Counters.Count;
import io.netty.channel.nio.NioIoOps;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.ArrayDeque;
import java.util.Queue;

/** Sends and receives the UDP packets of a node. */
final class UdpSocket extends LoopSocket<DatagramChannel> {
    /** Maximum size of a UDP packet. Larger ones are dropped. */
    static final int MAX_BYTES = 1500;

    /** Maximum UDP packets read per event loop iteration, so a flood cannot starve other I/O. */
    private static final int MAX_READS = 32;

    /** Size of the kernel's UDP buffers, which hold incoming packets during a short JVM pause. */
    private static final int SOCKET_BUFFER_BYTES = 1 << 20;

    /** Maximum number of packets that wait to be sent. Further packets are dropped. */
    private static final int MAX_UNSENT = 4096;

    private record Unsent(Address to, ByteBuffer packet) {}

    private final Queue<Unsent> unsent = new ArrayDeque<>();
    private final ByteBuffer received = ByteBuffer.allocate(MAX_BYTES + 1); // reveals larger ones
    private final Counters counters = eventLoop.counters();

    /** Whether sending has to wait, because the kernel's send buffer is full. */
    private boolean isBlocked;

    @SuppressWarnings("NullAway.Init") // set by open
    private TransportListener listener;

    UdpSocket(EventLoopThread eventLoop) {
        super(eventLoop);
    }

    void bind(InetAddress ip, int port) throws IOException {
        use(DatagramChannel.open());
        socket().setOption(StandardSocketOptions.SO_RCVBUF, SOCKET_BUFFER_BYTES);
        socket().setOption(StandardSocketOptions.SO_SNDBUF, SOCKET_BUFFER_BYTES);
        socket().bind(new InetSocketAddress(ip, port));
    }

    void open(TransportListener listener) {
        this.listener = listener;
        waitFor(NioIoOps.READ);
    }

    @Override
    void onReady() throws IOException {
        if (isBlocked) {
            isBlocked = false;
            waitFor(NioIoOps.READ);
            flush();
        }
        for (int i = 0; i < MAX_READS; i++) {
            if (!(socket().receive(received.clear()) instanceof InetSocketAddress sender)) {
                return;
            }
            receive(sender, received.flip());
        }
    }

    private void receive(InetSocketAddress sender, ByteBuffer packet) {
        // A forged packet may come from port 0, which an Address cannot hold.
        Address from = Address.of(sender.getAddress(), Math.max(1, sender.getPort()));
        counters.add(Count.UDP_RECEIVED, 1);
        counters.add(Count.UDP_BYTES_RECEIVED, packet.remaining());
        if (sender.getPort() == 0) {
            listener.packetRejected(from, Rejection.MALFORMED);
        } else if (packet.remaining() > MAX_BYTES) {
            listener.packetRejected(from, Rejection.OVERSIZED);
        } else {
            listener.packetReceived(TransportKind.UDP, from, packet);
        }
    }

    @Override
    void onFailure(Throwable cause) {} // only one packet is lost, so the socket stays open

    /** Copies the packet, and sends it with the next {@link #flush}. */
    void send(Address to, ByteBuffer packet) {
        if (unsent.size() >= MAX_UNSENT || packet.remaining() > MAX_BYTES) {
            counters.add(Count.UDP_DROPPED, 1);
            return;
        }
        byte[] copy = new byte[packet.remaining()];
        packet.get(packet.position(), copy);
        unsent.add(new Unsent(to, ByteBuffer.wrap(copy)));
    }

    void flush() {
        while (!isBlocked && !unsent.isEmpty()) {
            Unsent next = unsent.element();
            try {
                socket().send(next.packet, new InetSocketAddress(next.to.inet(), next.to.port()));
                if (next.packet.hasRemaining()) {
                    isBlocked = true;
                    waitFor(NioIoOps.READ_AND_WRITE);
                    return;
                }
                counters.add(Count.UDP_SENT, 1);
                counters.add(Count.UDP_BYTES_SENT, next.packet.limit());
            } catch (IOException | UnsupportedAddressTypeException e) {
                counters.add(Count.UDP_FAILED, 1);
            }
            unsent.remove();
        }
    }
}
