package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.internal.shared.TcpProbe;
import io.gossipdiscovery.internal.shared.TcpProbe.Result;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.Consumer;

/**
 * Checks whether a registered application accepts TCP connections on its port. The test connection
 * is closed at once, because some applications cannot serve other requests while it is open. Used
 * on the event loop.
 */
public final class SocketConnector implements ClientPortMonitor.Connector {
    private static final int TIMEOUT_MILLIS = (int) TcpProbe.USUAL_TIMEOUT.toMillis();

    private final EventLoop loop;
    private final HostNameCache names;
    private final Bootstrap bootstrap;

    @ChannelHandler.Sharable
    private static final class Silent extends ChannelInboundHandlerAdapter {}

    public SocketConnector(EventLoop loop, HostNameCache names) {
        this.loop = loop;
        this.names = names;
        bootstrap =
                new Bootstrap()
                        .group(loop)
                        .channel(NioSocketChannel.class)
                        .disableResolver()
                        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, TIMEOUT_MILLIS)
                        .option(ChannelOption.AUTO_READ, false)
                        .handler(new Silent());
    }

    @Override
    public boolean probe(Lease lease, Consumer<Result> listener) {
        InetAddress named = names.address(lease.instance().host());
        InetAddress address = named != null ? named : HostNameCache.literal(lease.ip);
        if (address == null || loop.isShuttingDown()) {
            return false;
        }
        ChannelFuture connect =
                bootstrap.connect(new InetSocketAddress(address, lease.instance().port()));
        connect.addListener(
                done -> {
                    Result result = connect.isSuccess() ? close(connect) : failure(done.cause());
                    // Switch to the event loop, because Netty calls this listener on another thread
                    // if it cannot open a socket.
                    if (!loop.isShuttingDown()) {
                        loop.execute(() -> listener.accept(result));
                    }
                });
        return true;
    }

    private static Result close(ChannelFuture connect) {
        Channel channel = connect.channel();
        Result result = Result.ofConnection(channel.localAddress(), channel.remoteAddress());
        channel.close();
        return result;
    }

    /**
     * Converts the exception of a failed connection to a probe result. Netty's {@code
     * ConnectTimeoutException} extends {@code ConnectException}, and must not be mistaken for a
     * refused connection.
     */
    static Result failure(Throwable cause) {
        return cause instanceof ConnectTimeoutException ? Result.NO_REPLY : Result.ofFailure(cause);
    }
}
