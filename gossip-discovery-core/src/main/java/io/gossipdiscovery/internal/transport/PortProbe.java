package io.gossipdiscovery.internal.transport;

import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DuplexChannel;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to connect to a TCP port, which sends nothing and runs on the event loop. It needs
 * another thread only to look up a host name or to ask a proxy selector that may block.
 *
 * <p>If the JVM reaches the port through a proxy, a direct connection would prove nothing. The
 * result is then {@link Result#LOCAL_ERROR}.
 */
public final class PortProbe extends SimpleChannelInboundHandler<Object> {

    /**
     * The threads that a probe may use.
     *
     * @param blocking runs the steps that may block
     */
    public record Threads(EventLoopThread eventLoop, Executor blocking) {}

    private final String host;
    private final int port;
    private final Threads threads;

    /** Gets the result of a probe once, on any of its threads. It must not block. */
    private final Consumer<Result> listener;

    private @Nullable Channel channel;
    private Future<?> stall = CompletableFuture.completedFuture(null);

    private boolean hasEnded;

    public PortProbe(String host, int port, Threads threads, Consumer<Result> listener) {
        this.host = host;
        this.port = port;
        this.threads = threads;
        this.listener = listener;
    }

    /**
     * Connects, closes this side of the connection, and waits for the program to react, which shows
     * that it is not frozen. That also keeps repeated probes from filling the accept queue of a
     * busy server. The timeout applies separately to connecting and to waiting.
     */
    public void checkProgram(boolean isSecure, Duration timeout) {

        boolean isLiteral = NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
        Executor executor = isLiteral && !mayProxySelectorBlock() ? Runnable::run : threads.blocking;
        executor.execute(() -> lookUp(isSecure, timeout));
    }

    private void lookUp(boolean isSecure, Duration timeout) {
        try {
            if (TcpProbe.isBehindProxy(host, port, isSecure)) {
                end(Result.LOCAL_ERROR);
            } else {
                var address = new InetSocketAddress(InetAddress.getByName(host), port);
                threads.eventLoop.execute(() -> connect(address, timeout));
            }
        } catch (UnknownHostException | RuntimeException e) {
            failed(e);
        }
    }

    /** The JDK's own selector reads only system properties, unless it asks the operating system. */
    private static boolean mayProxySelectorBlock() {
        ProxySelector selector = ProxySelector.getDefault();
        return selector != null
                && (selector.getClass().getClassLoader() != null || Boolean.getBoolean("java.net.useSystemProxies"));
    }

    private void connect(InetSocketAddress address, Duration timeout) {
        try {
            Channel opened = new Channels(threads.eventLoop.sockets()).tcp();
            channel = opened;
            opened.config().setConnectTimeoutMillis((int) timeout.toMillis());
            // Registration completes at once on the event loop.
            threads.eventLoop.loop().register(opened);
            ChannelFuture connecting = opened.connect(address);
            connecting.addListener(done -> connected(connecting, address, timeout));
        } catch (IOException | RuntimeException e) {
            end(Result.LOCAL_ERROR);
        }
    }

    private void connected(ChannelFuture connecting, InetSocketAddress address, Duration timeout) {
        Channel opened = connecting.channel();
        if (!connecting.isSuccess()) {
            failed(connecting.cause());
        } else if (Result.ofConnection(opened.localAddress(), address) == Result.REFUSED) {
            opened.config().setOption(ChannelOption.SO_LINGER, 0); // frees the port at once
            failed(new ConnectException("Connection refused"));
        } else {
            opened.pipeline().addLast(this);
            stall = threads.eventLoop.schedule(() -> end(Result.STALLED), timeout.toNanos(), TimeUnit.NANOSECONDS);
            ((DuplexChannel) opened).shutdownOutput();
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Object bytes) {
        end(Result.ACCEPTED);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        end(Result.ACCEPTED);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable reset) {
        end(Result.ACCEPTED);
    }

    private void failed(Throwable cause) {

        end(Result.ofFailure(cause));
    }

    private void end(Result result) {
        if (!hasEnded) {
            hasEnded = true;
            stall.cancel(false);
            if (channel != null && channel.isRegistered()) {
                channel.close();
            }
            listener.accept(result);
        }
    }
}
