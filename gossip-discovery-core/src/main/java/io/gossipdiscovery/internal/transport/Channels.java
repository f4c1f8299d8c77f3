package io.gossipdiscovery.internal.transport;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelOption;
import io.netty.channel.PreferHeapByteBufAllocator;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import jdk.net.ExtendedSocketOptions;

/**
 * Creates Netty's channels for the sockets of one event loop. Netty's bootstraps are not used,
 * because they start the thread of its global executor, which outlives the node.
 *
 * <p>On a machine without a MAC address, Netty logs a warning when it creates the id of the first channel.
 */
record Channels(OpenSockets sockets) {
    /**
     * Allocates unpooled heap buffers. A pool would reserve megabytes, although a node sends only a
     * few packets.
     */
    private static final ByteBufAllocator BUFFERS =
            new PreferHeapByteBufAllocator(new UnpooledByteBufAllocator(false, true));

    Channel udp(DatagramChannel socket) {
        return prepare(socket, new NioDatagramChannel(socket));
    }

    /** Returns a channel whose messages are the channels of accepted connections. */
    Channel server(ServerSocketChannel socket) {
        return prepare(socket, new NioServerSocketChannel(socket) {
            @Override
            protected int doReadMessages(List<Object> accepted) throws IOException {
                SocketChannel connection = socket.accept();
                if (connection == null) {
                    return 0;
                }
                accepted.add(tcp(sockets.add(connection)));
                return 1;
            }

            @Override
            protected boolean closeOnReadError(Throwable cause) {
                return !isActive(); // a failed accept must not close the server socket
            }
        });
    }

    /** Returns a channel for a TCP connection that is not connected yet. */
    Channel tcp() throws IOException {
        return tcp(sockets.openSocketChannel());
    }

    private Channel tcp(SocketChannel socket) throws IOException {
        try {
            return prepare(socket, new NioSocketChannel(socket));
        } catch (ChannelException e) {
            sockets.close(socket);
            throw new IOException(e);
        }
    }

    private Channel prepare(Closeable socket, Channel channel) {
        channel.config().setAllocator(BUFFERS);
        channel.closeFuture().addListener(closed -> sockets.close(socket));
        return channel;
    }

    /**
     * Turns on TCP keepalive: the kernel probes an idle connection. This shows whether the other
     * machine is still there, and keeps firewalls from dropping the connection. Netty skips the
     * options that a system lacks.
     */
    static void keepAlive(Channel channel) {
        channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
        channel.config().setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), 120);
        channel.config().setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), 10);
        channel.config().setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), 3);
    }
}
