package io.gossipdiscovery.transport;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.swim.runtime.TcpEvent;
import io.gossipdiscovery.transport.Counters.Count;
import io.netty.channel.nio.NioIoOps;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Opens TCP connections to peers: one per packet, plus lifelines. A lifeline stays open and idle
 * after its first packet. When a process dies, the kernel closes its lifelines, so peers notice at
 * once. Used on the event loop.
 */
final class OutboundConnections {
    private final EventLoopThread eventLoop;
    private final TcpLimits limits;
    private final InetAddress ownIp;
    private final Counters counters;
    private final Map<Address, Connection> lifelines = new HashMap<>();
    private final List<Connection> unstarted = new ArrayList<>();

    /** Number of packets that are being sent. */
    private int sending;

    @SuppressWarnings("NullAway.Init") // set by open
    private TransportListener listener;

    OutboundConnections(EventLoopThread eventLoop, TcpLimits limits, InetAddress ownIp) {
        this.eventLoop = eventLoop;
        this.limits = limits;
        this.ownIp = ownIp;
        counters = eventLoop.counters();
    }

    void open(TransportListener listener) {
        this.listener = listener;
    }

    /** Copies the packet, and sends it over a new connection with the next {@link #flush}. */
    void send(Address to, ByteBuffer packet) {
        if (sending >= limits.outbound() || packet.remaining() > Frame.MAX_BYTES) {
            counters.add(Count.TCP_DROPPED, 1);
            return;
        }
        sending++;
        unstarted.add(new Connection(to, packet, false));
    }

    /**
     * Opens a long-lived connection to detect a crash of the peer, and sends one packet over it.
     * Notifies the listener if the connection fails, but not if this node closes it.
     */
    void openLifeline(Address to, ByteBuffer packet) {
        closeLifeline(to);
        Connection lifeline = new Connection(to, packet, true);
        lifelines.put(to, lifeline);
        unstarted.add(lifeline);
    }

    void closeLifeline(Address to) {
        Connection lifeline = lifelines.remove(to);
        if (lifeline != null) {
            lifeline.close();
        }
    }

    /** Starts the connections that were requested since the last call. */
    void flush() {
        if (!unstarted.isEmpty()) {
            List<Connection> starting = List.copyOf(unstarted); // the listener may request more
            unstarted.clear();
            starting.forEach(Connection::proceed);
        }
    }

    private enum Step {
        START,
        CONNECT,
        WRITE,
        WATCH
    }

    private final class Connection extends LoopSocket<SocketChannel> {
        private final Address to;
        private final ByteBuffer frame;
        private final boolean isLifeline;
        private Step step = Step.START;

        Connection(Address to, ByteBuffer packet, boolean isLifeline) {
            super(OutboundConnections.this.eventLoop);
            this.to = to;
            this.frame = (isLifeline ? Frame.LIFELINE : Frame.PACKET).wrap(packet);
            this.isLifeline = isLifeline;
        }

        @Override
        void onReady() throws IOException {
            switch (step) {
                case START -> startConnect();
                case CONNECT -> finishConnect();
                case WRITE -> write();
                case WATCH -> checkIdle(socket());
            }
        }

        private void startConnect() throws IOException {
            use(eventLoop.newSocket());
            // Lets a node that restarts listen on the port that this socket happens to get.
            socket().setOption(StandardSocketOptions.SO_REUSEADDR, true);
            // Skip the bind for peers on this host: it is slow with thousands of open connections.
            if (!to.inet().equals(ownIp)) {
                socket().bind(new InetSocketAddress(ownIp, 0));
            }
            socket().connect(new InetSocketAddress(to.inet(), to.port()));
            step = Step.CONNECT;
            finishConnect();
        }

        private void finishConnect() throws IOException {
            if (!socket().finishConnect()) {
                startTimeout(limits.connectTimeout());
                waitFor(NioIoOps.CONNECT);
                return;
            }
            if (socket().getLocalAddress().equals(socket().getRemoteAddress())) {
                throw new IOException("The socket is connected to itself"); // got the target's port
            }
            cancelTimeout();
            step = Step.WRITE;
            write();
        }

        private void write() throws IOException {
            socket().write(frame);
            if (frame.hasRemaining()) {
                startTimeout(limits.frameTimeout());
                waitFor(NioIoOps.WRITE);
            } else if (isLifeline) {
                counters.add(Count.LIFELINES_OPENED, 1);
                cancelTimeout();
                keepAlive(socket());
                step = Step.WATCH;
                waitFor(NioIoOps.READ);
            } else {
                close();
                sending--;
                counters.add(Count.TCP_SENT, 1);
                counters.add(Count.TCP_BYTES_SENT, frame.limit());
                listener.tcpChanged(to, TcpEvent.ACCEPTED);
            }
        }

        @Override
        void onFailure(Throwable cause) {
            close();
            if (isLifeline) {
                lifelines.remove(to);
                counters.add(Count.LIFELINES_BROKEN, 1);
                listener.tcpChanged(to, TcpEvent.LIFELINE_BROKEN);
                return;
            }
            sending--;
            counters.add(Count.TCP_FAILED, 1);
            if (cause instanceof ConnectException) {
                listener.tcpChanged(to, TcpEvent.REFUSED);
            }
        }
    }
}
