package io.gossipdiscovery.bridge.internal.runtime;

import io.gossipdiscovery.bridge.internal.config.Api;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.SingleThreadEventLoop;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Opens the ports of a bridge, which are closed when their event loop shuts down. Methods that wait
 * for a port must not be called on that event loop.
 */
public final class ServerPorts {
    /**
     * The maximum number of connections accepted in one event loop iteration. A high value keeps
     * one client from filling the kernel's accept queue.
     *
     * <p>Keep the value below the server's limit on unauthenticated connections. Otherwise, a
     * single batch could exceed that limit, and the server would close connections before reading
     * their requests.
     */
    private static final int ACCEPTS_AT_ONCE = 128;

    private ServerPorts() {}

    /** Creates an event loop with one daemon thread, whose channels close with it. */
    @SuppressWarnings("deprecation") // Netty 4.1 lacks the replacement
    public static EventLoopGroup newLoop(String name) {
        EventLoopGroup thread = new io.netty.channel.nio.NioEventLoopGroup(1, new DefaultThreadFactory(name, true));
        SingleThreadEventLoop loop = (SingleThreadEventLoop) thread.next();
        // Close the channels explicitly, because Netty 4.2 leaves them open if the loop is shut
        // down while it runs a task.
        loop.addShutdownHook(() -> channelsOf(loop).forEach(Channel::close));
        return thread;
    }

    private static List<Channel> channelsOf(SingleThreadEventLoop loop) {
        List<Channel> channels = new ArrayList<>();
        loop.registeredChannelsIterator().forEachRemaining(channels::add);
        return channels;
    }

    /** Opens a TCP server port for the given API, and returns the address to which it is bound. */
    @SuppressWarnings("deprecation") // Netty 4.1 lacks the new name of the option
    public static InetSocketAddress listen(
            Api api, InetSocketAddress address, EventLoop loop, Consumer<Channel> accepted) {
        ServerBootstrap server = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .option(
                        ChannelOption.RCVBUF_ALLOCATOR,
                        new ServerChannelRecvByteBufAllocator().maxMessagesPerRead(ACCEPTS_AT_ONCE))
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accepted.accept(channel);
                    }
                });
        return await(api, address, server.bind(address));
    }

    /**
     * Waits until the server socket of a bridge API is bound, and returns its address.
     *
     * @throws IllegalArgumentException if the socket cannot be bound
     */
    public static InetSocketAddress await(Api api, InetSocketAddress address, ChannelFuture bind) {
        if (!bind.awaitUninterruptibly().isSuccess()) {
            throw new IllegalArgumentException(
                    "The bridge cannot listen at %s: %s. Set --%s to a free port of this machine."
                            .formatted(text(address), bind.cause().getMessage(), api));
        }
        int port = ((InetSocketAddress) bind.channel().localAddress()).getPort();
        return new InetSocketAddress(address.getAddress(), port);
    }

    public static String text(InetSocketAddress address) {
        return NetUtil.toSocketAddressString(address);
    }
}
