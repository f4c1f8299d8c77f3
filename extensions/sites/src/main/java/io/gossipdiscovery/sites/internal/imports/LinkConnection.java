package io.gossipdiscovery.sites.internal.imports;

import io.gossipdiscovery.bridge.internal.access.TlsFiles;
import io.gossipdiscovery.sites.internal.link.LinkNetwork;
import io.gossipdiscovery.sites.internal.link.LinkNetwork.Listener;
import io.gossipdiscovery.sites.internal.link.LinkNetwork.Target;
import io.gossipdiscovery.sites.internal.link.PollFailure;
import io.gossipdiscovery.sites.internal.link.PollResponse;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.PrematureChannelClosureException;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.io.ByteArrayOutputStream;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP connection to a link node of another site, with one request at a time. It follows no
 * redirects and uses no proxy. Used on the event loop.
 */
final class LinkConnection extends SimpleChannelInboundHandler<HttpObject> implements LinkNetwork.Connection {
    /** The number of response bytes that must arrive for a request to count as making progress. */
    private static final int PROGRESS_BYTES = 8 * 1024;

    private final Target target;
    private final EventLoop loop;
    private final @Nullable SslContext tls;

    /**
     * The site name that the server's certificate must contain. If null, the certificate is checked
     * against the URL's host, as usual for HTTPS.
     */
    private final @Nullable String site;

    private @Nullable Channel channel;
    private boolean isReady;

    private @Nullable Listener listener;
    private byte[] request = new byte[0];
    private @Nullable HttpResponse head;
    private ByteArrayOutputStream body = new ByteArrayOutputStream(0);
    private long sentNanos;
    private long headNanos;
    private long progressNanos;

    LinkConnection(Target target, EventLoop loop, @Nullable SslContext tls, @Nullable String site) {
        this.site = site;
        this.target = target;
        this.loop = loop;
        this.tls = tls;
    }

    @Override
    public Target target() {
        return target;
    }

    @Override
    public boolean isReady() {
        return isReady && channel != null && channel.isActive();
    }

    @Override
    public void send(byte[] message, Listener next) {
        listener = next;
        request = message;
        progressNanos = System.nanoTime();
        if (isReady()) {
            write();
        } else {
            connect();
        }
    }

    private void connect() {
        ChannelFuture connecting = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel created) {
                        if (target.isSecure() && tls != null) {
                            created.pipeline().addLast(tlsHandler(tls, created));
                        }
                        created.pipeline().addLast(new HttpClientCodec(), LinkConnection.this);
                    }
                })
                .connect(target.address());
        // If the process is out of file descriptors, Netty returns an unregistered channel, which
        // cannot be used or closed.
        channel = connecting.channel().isRegistered() ? connecting.channel() : null;
        if (connecting.isDone()) {
            connected(connecting);
        } else {
            connecting.addListener(done -> connected(connecting));
        }
    }

    private SslHandler tlsHandler(SslContext tls, Channel created) {
        SslHandler handler = tls.newHandler(
                created.alloc(), Target.hostOf(target.url()), target.address().getPort());
        SSLParameters parameters = handler.engine().getSSLParameters();
        // Set host name verification explicitly, because the default differs between Netty 4.1 and
        // 4.2.
        parameters.setEndpointIdentificationAlgorithm(site == null ? "HTTPS" : "");
        handler.engine().setSSLParameters(parameters);
        return handler;
    }

    private void connected(ChannelFuture result) {
        if (result.cause() instanceof ConnectTimeoutException) {
            fail(PollFailure.TIMEOUT);
        } else if (!result.isSuccess()) {
            fail(result.cause() instanceof ConnectException ? PollFailure.REFUSED : PollFailure.UNREACHABLE);
        } else if (!target.isSecure()) {
            write();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake) {
            if (handshake.isSuccess() && site != null && !TlsFiles.peerHasName(context.channel(), site)) {
                fail(PollFailure.WRONG_SERVER);
            } else if (handshake.isSuccess()) {
                write();
            } else {
                fail(handshake.cause() instanceof SSLException ? PollFailure.TLS : PollFailure.CLOSED);
            }
        }
    }

    private void write() {
        if (channel == null || listener == null) {
            return;
        }
        URI url = URI.create(target.url().toASCIIString());
        FullHttpRequest post = new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1,
                HttpMethod.POST,
                url.getRawPath().isEmpty() ? "/" : url.getRawPath(),
                Unpooled.wrappedBuffer(request));
        post.headers()
                .set("Host", url.getRawAuthority())
                .set("Content-Type", "application/octet-stream")
                .set("Content-Length", request.length);
        isReady = false;
        sentNanos = System.nanoTime();
        progressNanos = sentNanos;
        channel.writeAndFlush(post).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }

    @Override
    public boolean checkTimeout(long nowNanos) {
        boolean isLate = listener != null && nowNanos - progressNanos > TIMEOUT.toNanos();
        if (isLate) {
            fail(PollFailure.TIMEOUT);
        }
        return isLate;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        long now = System.nanoTime();
        Listener current = listener;
        // Check the timeout before using the response. If this process was paused, the response may
        // have waited in the socket buffer and be out of date.
        if (current == null || checkTimeout(now)) {
            close();
            return;
        }
        if (part.decoderResult().isFailure()) {
            boolean isCut = part.decoderResult().cause() instanceof PrematureChannelClosureException;
            fail(isCut ? PollFailure.CLOSED : PollFailure.NO_LINK_PORT);
            return;
        }
        if (part instanceof HttpResponse response) {
            head = response;
            headNanos = now;
        }
        if (part instanceof HttpContent content) {
            int before = body.size();
            if (before + content.content().readableBytes() > PollResponse.MAX_BYTES) {
                fail(PollFailure.NO_LINK_PORT);
                return;
            }
            body.writeBytes(ByteBufUtil.getBytes(content.content()));
            if (body.size() / PROGRESS_BYTES > before / PROGRESS_BYTES) {
                progressNanos = now;
                current.progressed();
            }
        }
        if (part instanceof LastHttpContent && head != null) {
            complete(current, head);
        }
    }

    private void complete(Listener current, HttpResponse response) {
        byte[] bytes = body.toByteArray();
        listener = null;
        head = null;
        body = new ByteArrayOutputStream(0);
        isReady = HttpUtil.isKeepAlive(response);
        current.answered(response.status().code(), bytes, Duration.ofNanos(headNanos - sentNanos));
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        fail(PollFailure.CLOSED);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(cause.getCause() instanceof SSLException ? PollFailure.TLS : PollFailure.CLOSED);
    }

    private void fail(PollFailure failure) {
        Listener current = listener;
        close();
        if (current != null) {
            current.failed(failure);
        }
    }

    @Override
    public void close() {
        listener = null;
        isReady = false;
        if (channel != null) {
            channel.close();
        }
    }
}
