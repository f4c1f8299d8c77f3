package io.gossipdiscovery.internal.transport;

import io.gossipdiscovery.model.Address;
import io.netty.channel.Channel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;

/** Sends and receives packets over the real network, with one port number for UDP and TCP. */
public final class SocketTransport implements Transport {
    /** Maximum number of attempts to find a port that is free for both TCP and UDP. */
    private static final int ANY_PORT_ATTEMPTS = 32;

    /** Maximum number of connections that wait in the kernel to be accepted. */
    private static final int BACKLOG = 256;

    /** Size of the kernel's UDP buffers, which hold incoming packets during a short JVM pause. */
    private static final int UDP_BUFFER_BYTES = 1 << 20;

    private final EventLoopThread eventLoop;
    private final TcpLimits limits;
    private final UdpSocket udp;
    private final Channel server;
    private final OutboundConnections outbound;
    private final int port;

    /**
     * Binds the TCP and UDP sockets on the calling thread, so that startup does not have to wait
     * for the event loop.
     */
    private SocketTransport(EventLoopThread eventLoop, InetAddress ip, int wanted, TcpLimits limits)
            throws IOException {
        this.eventLoop = eventLoop;
        this.limits = limits;
        OpenSockets sockets = eventLoop.sockets();
        ServerSocketChannel tcpSocket = sockets.openServerSocketChannel();
        DatagramChannel udpSocket = null;
        try {
            tcpSocket.setOption(StandardSocketOptions.SO_REUSEADDR, true); // for a quick restart
            tcpSocket.bind(new InetSocketAddress(ip, wanted), BACKLOG);
            port = tcpSocket.socket().getLocalPort();
            udpSocket = sockets.openDatagramChannel();
            udpSocket.setOption(StandardSocketOptions.SO_RCVBUF, UDP_BUFFER_BYTES);
            udpSocket.setOption(StandardSocketOptions.SO_SNDBUF, UDP_BUFFER_BYTES);
            udpSocket.bind(new InetSocketAddress(ip, port));
        } catch (IOException | UnsupportedAddressTypeException e) {
            sockets.close(tcpSocket);
            if (udpSocket != null) {
                sockets.close(udpSocket);
            }
            throw e instanceof IOException cause ? cause : new IOException(e);
        }
        Channels channels = new Channels(sockets);
        server = channels.server(tcpSocket);
        udp = new UdpSocket(eventLoop, channels.udp(udpSocket));
        outbound = new OutboundConnections(eventLoop, channels, limits, ip);
    }

    /**
     * Opens a port for TCP and UDP.
     *
     * @param port 0 for any port that is free for both
     * @throws IOException if the port is not free for both; then neither is open
     */
    public static SocketTransport bind(EventLoopThread eventLoop, InetAddress ip, int port, TcpLimits limits)
            throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return new SocketTransport(eventLoop, ip, port, limits);
            } catch (IOException e) {
                if (port != 0 || attempt == ANY_PORT_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public void open(TransportListener listener) {
        udp.open(listener);
        server.pipeline().addLast(new TcpServer(eventLoop, limits, listener));
        eventLoop.registerPort(server);
        outbound.open(listener);
    }

    @Override
    public void sendUdp(Address to, ByteBuffer packet) {
        udp.send(to, packet);
    }

    @Override
    public void sendTcp(Address to, ByteBuffer packet) {
        outbound.send(to, packet);
    }

    @Override
    public void openLifeline(Address to, ByteBuffer packet) {
        outbound.openLifeline(to, packet);
    }

    @Override
    public void closeLifeline(Address to) {
        outbound.closeLifeline(to);
    }

    @Override
    public void flush() {
        udp.flush();
        outbound.flush();
    }
}
