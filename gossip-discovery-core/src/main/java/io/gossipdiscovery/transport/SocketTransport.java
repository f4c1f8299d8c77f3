package io.gossipdiscovery.transport;

import io.gossipdiscovery.model.Address;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.channels.UnsupportedAddressTypeException;

/** Sends and receives packets over the real network, with one port number for UDP and TCP. */
public final class SocketTransport implements Transport {
    /** Maximum number of attempts to find a port that is free for both TCP and UDP. */
    private static final int ANY_PORT_ATTEMPTS = 32;

    private final UdpSocket udp;
    private final TcpServer tcp;
    private final OutboundConnections outbound;
    private int port;

    private SocketTransport(EventLoopThread eventLoop, InetAddress ip, TcpLimits limits) {
        udp = new UdpSocket(eventLoop);
        tcp = new TcpServer(eventLoop, limits);
        outbound = new OutboundConnections(eventLoop, limits, ip);
    }

    /**
     * Opens a port for TCP and UDP.
     *
     * @param port 0 for any port that is free for both
     * @throws IOException if the port is not free for both; then neither is open
     */
    public static SocketTransport bind(
            EventLoopThread eventLoop, InetAddress ip, int port, TcpLimits limits)
            throws IOException {
        for (int attempt = 1; ; attempt++) {
            SocketTransport transport = new SocketTransport(eventLoop, ip, limits);
            try {
                transport.port = transport.tcp.bind(ip, port);
                transport.udp.bind(ip, transport.port);
                return transport;
            } catch (IOException | UnsupportedAddressTypeException e) {
                transport.tcp.close();
                transport.udp.close();
                if (port != 0 || attempt == ANY_PORT_ATTEMPTS) {
                    throw e instanceof IOException cause ? cause : new IOException(e);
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
        tcp.open(listener);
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
