package io.gossipdiscovery.bridge.internal.http;

import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters;
import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters.Count;
import io.gossipdiscovery.bridge.internal.runtime.ThreadFailureGuard;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.model.Subscription;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpChunkedInput;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.stream.ChunkedStream;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Serves one HTTP connection, one request at a time. If a client pipelines requests, the connection
 * is closed after the first response, and the client must resend the others (RFC 9112 §9.3.2).
 */
public final class HttpConnection extends SimpleChannelInboundHandler<HttpObject> {
    /** Maximum size of the body of a request. A larger one gets 413. */
    static final int MAX_BODY_BYTES = 64 * 1024;

    private static final Logger log = BackgroundLog.getLogger(HttpConnection.class);

    /** The estimated heap use of a TLS session in bytes. */
    private static final int TLS_BYTES = 2 * ConnectionQuotas.CONNECTION_BYTES;

    private static final int HEAP_PER_BYTE = 3;
    private static final int HEAP_PER_LINE = 150;

    /**
     * The upper bound for the estimated buffer size of an idle connection. Netty's HTTP decoder
     * keeps its line buffer between requests, so that buffer counts towards the connection's memory
     * use.
     */
    private static final int MAX_KEPT_BYTES = 16 * 1024;

    /**
     * The chunk size for writing large responses. Netty copies each buffer that it writes, so a
     * single write would duplicate the whole body in memory.
     */
    private static final int CHUNK_BYTES = 16 * 1024;

    private enum State {
        IDLE,
        READING,
        ANSWERING,
        CLOSING
    }

    private final Channel channel;
    private final RequestHandler handler;
    private final AccessCheck accessCheck;
    private final ConnectionQuotas connections;
    private final BridgeCounters counters;

    private State state = State.IDLE;
    private @Nullable Request request;
    private int bodyBytes;
    private @Nullable Future<?> timeout;
    private @Nullable Future<Response> answer;

    /**
     * The {@linkplain AccessCheck#admit tenant} that sent the latest request, or null while the
     * client is not authenticated.
     */
    private @Nullable String tenant;

    /**
     * Maps each task that this connection has in the {@link FairQueue} to the handle that cancels
     * it. The tasks are cancelled when the connection closes.
     */
    private final Map<Runnable, Subscription> queued = new HashMap<>();

    private int requestBytes;
    private int requestLines;
    private int keptBytes;

    public HttpConnection(
            Channel channel,
            RequestHandler handler,
            AccessCheck accessCheck,
            ConnectionQuotas connections,
            BridgeCounters counters) {
        this.channel = channel;
        this.handler = handler;
        this.accessCheck = accessCheck;
        this.connections = connections;
        this.counters = counters;
    }

    /**
     * Starts serving the channel with TLS. Handshake steps go through the same {@link FairQueue} as
     * requests.
     */
    public void start(SslContext tls) {
        SslHandler handler = tls.newHandler(channel.alloc(), this::enqueueHandshake);
        // No separate handshake timeout is needed, because the timeout of the first request
        // includes the handshake.
        handler.setHandshakeTimeoutMillis(0);
        channel.pipeline().addLast(handler);
        start();
    }

    /**
     * Queues a step of the TLS handshake. The time that it spends in the queue does not count
     * towards the client's timeout.
     */
    private void enqueueHandshake(Runnable step) {
        if (state != State.IDLE) {
            enqueue(step);
            return;
        }
        cancelTimeout();
        enqueue(() -> {
            closeAfter(connections.limits.requestTime());
            step.run();
        });
    }

    /** Begins to serve the channel. */
    public void start() {
        channel.pipeline()
                .addLast(
                        new FirstBytes(),
                        new HttpServerCodec(),
                        new HttpServerExpectContinueHandler(),
                        new ChunkedWriteHandler(),
                        this);
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(CHUNK_BYTES / 2, CHUNK_BYTES));
        closeAfter(connections.limits.requestTime());
        channel.closeFuture().addListener(closed -> closed());
        attributeTo(null);
    }

    /**
     * Returns the client name under which this connection's resource use is counted.
     * Unauthenticated clients are named after their IP address.
     */
    private String account() {
        return tenant != null ? tenant : "stranger " + Request.addressOf(channel);
    }

    /**
     * Counts this connection against the quota of the named client, as that client's most recently
     * used connection. A null name stands for an unauthenticated client.
     */
    private void attributeTo(@Nullable String name) {
        tenant = name;
        connections.closed(this);
        if (name == null) {
            connections.strangers.put(account(), this, 1);
        }
        countMemory();
    }

    private void countMemory() {
        int bytes = Math.max(keptBytes, HEAP_PER_BYTE * requestBytes + HEAP_PER_LINE * requestLines);
        bytes += channel.pipeline().get(SslHandler.class) == null ? 0 : TLS_BYTES;
        if (channel.isOpen()) {
            connections.open.put(account(), this, 1 + bytes / ConnectionQuotas.CONNECTION_BYTES);
        }
    }

    /**
     * Submits a task to the {@link FairQueue} on behalf of this connection's client. The task is
     * dropped if the connection closes first.
     */
    private void enqueue(Runnable task) {
        Runnable queuedTask = () -> {
            queued.remove(task);
            task.run();
        };
        if (channel.isOpen()) {
            queued.put(task, connections.work.submit(account(), queuedTask, channel.eventLoop()));
        }
    }

    /**
     * Starts the timeout and the memory accounting of a request as soon as its first byte arrives.
     */
    private final class FirstBytes extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            if (state == State.IDLE) {
                beginRequest();
            } else if (state != State.READING) {
                state = State.CLOSING;
                ReferenceCountUtil.release(bytes);
                return;
            }
            ByteBuf buffer = (ByteBuf) bytes;
            requestBytes += buffer.readableBytes();
            buffer.forEachByte(it -> {
                requestLines += it == '\n' ? 1 : 0;
                return true;
            });
            context.fireChannelRead(bytes);
            countMemory();
        }
    }

    private void beginRequest() {
        state = State.READING;
        closeAfter(connections.limits.requestTime());
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (state == State.IDLE) {
            // FirstBytes normally calls beginRequest(), but it misses a request that arrives in the
            // same socket read as the previous one.
            beginRequest();
        } else if (state != State.READING) {
            state = State.CLOSING;
            return;
        }
        try {
            read(part);
        } catch (HttpStatusException refusal) {
            // Do not reuse the connection, because the rest of the rejected request may still
            // arrive.
            state = State.CLOSING;

            send(refusal.response(), false);
        }
    }

    private void read(HttpObject part) {
        if (part.decoderResult().isFailure()) {
            throw part.decoderResult().cause() instanceof TooLongFrameException
                    ? new HttpStatusException(431, "The URL has more than 4 kB, or the headers more than 8 kB.")
                    : new HttpStatusException(400, "This is no valid HTTP request.");
        }
        if (part instanceof HttpRequest head) {
            request = Request.of(head, channel);
        }
        if (part instanceof HttpContent content) {
            bodyBytes += content.content().readableBytes();
            if (bodyBytes > MAX_BODY_BYTES) {
                throw new HttpStatusException(413, "The body has more than " + MAX_BODY_BYTES + " bytes.");
            }
        }
        if (part instanceof LastHttpContent && request != null) {
            Request complete = request;
            request = null;
            bodyBytes = 0;
            state = State.ANSWERING;

            // The request is complete, so cancel its read timeout. The handler decides how long the
            // response may take.
            cancelTimeout();
            answer(complete);
        }
    }

    private void answer(Request complete) {
        boolean isKept = HttpUtil.isKeepAlive(complete.head());
        try {
            String client = accessCheck.admit(complete);
            if (client != null) {
                attributeTo(client);
            }
            enqueue(() -> handle(complete.withExecutor(this::enqueue), isKept));
        } catch (HttpStatusException refusal) {
            attributeTo(null);
            enqueue(() -> send(refusal.response(), isKept));
        }
    }

    private void handle(Request admitted, boolean isKept) {
        CompletableFuture<Response> response;
        try {
            response = handler.handle(admitted);
        } catch (RuntimeException e) {
            response = CompletableFuture.failedFuture(e);
        }
        answer = response;
        response.whenComplete((result, error) -> {
            if (channel.isActive()) {
                ThreadFailureGuard.task(() -> send(error == null ? result : failure(error), isKept))
                        .run();
            }
        });
    }

    private Response failure(Throwable error) {
        ThreadFailureGuard.reportIfFatal(error);
        Throwable cause = error instanceof CompletionException ? error.getCause() : error;
        if (cause instanceof HttpStatusException refusal) {
            return refusal.response();
        }
        if (counters.add(Count.HTTP_ERRORS) == 1) {
            log.error("The bridge could not answer a request. Further cases are only counted", cause);
        }
        return Response.text(500, "The bridge has failed to answer. Its log has the cause.");
    }

    private void send(Response response, boolean isKept) {
        count(response.status());
        var message = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(response.status()));
        response.headers().forEach(message.headers()::set);
        message.headers().set("Content-Length", response.body().length);
        message.headers().set("X-Content-Type-Options", "nosniff");
        if (response.status() == 401) {
            message.headers().set("WWW-Authenticate", "Basic realm=\"gossip-discovery\"");
        }
        boolean isLast = !isKept || state == State.CLOSING;
        message.headers().set("Connection", isLast ? "close" : "keep-alive");
        answer = null;
        channel.write(message);
        ChannelFuture written = channel.writeAndFlush(contentOf(response.body()));
        if (!written.isDone()) {
            closeAfter(connections.limits.answerTime());
            keptBytes = Math.max(keptBytes, Math.min(CHUNK_BYTES, response.body().length));
            countMemory();
            Subscription unsent = connections.answerWaits(account(), this, response.body());
            written.addListener(done -> unsent.close());
        }
        written.addListener(done -> sent(done.isSuccess() && !isLast));
    }

    private static Object contentOf(byte[] body) {
        return body.length <= CHUNK_BYTES
                ? new DefaultLastHttpContent(Unpooled.wrappedBuffer(body))
                : new HttpChunkedInput(new ChunkedStream(new ByteArrayInputStream(body), CHUNK_BYTES));
    }

    private void sent(boolean isKept) {
        if (isKept && state == State.ANSWERING) {
            state = State.IDLE;
            closeAfter(connections.limits.idleTime());
            keptBytes = Math.max(keptBytes, Math.min(MAX_KEPT_BYTES, 2 * requestBytes));
            requestBytes = 0;
            requestLines = 0;
            countMemory();
        } else {
            channel.close();
        }
    }

    private void count(int status) {
        counters.add(Count.HTTP_REQUESTS);
        if (status == 401 || status == 403) {
            counters.add(Count.HTTP_DENIED);

        } else if (status >= 400 && status < 500 && status != 404 || status == 501) {
            counters.add(Count.HTTP_INVALID);
        }
    }

    private void closeAfter(Duration time) {
        cancelTimeout();
        Runnable close = state == State.IDLE ? channel::close : this::drop;
        timeout = channel.eventLoop().schedule(close, time.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void cancelTimeout() {
        if (timeout != null) {
            timeout.cancel(false);
        }
    }

    /**
     * Closes the connection immediately. Called when it times out, or when the server has too many
     * connections or unsent bytes.
     */
    void drop() {
        state = State.CLOSING;
        counters.add(Count.HTTP_DROPPED);
        // Close the socket without a TLS shutdown, which would keep the buffers allocated until the
        // client has read them.
        ChannelHandlerContext first = channel.pipeline().firstContext();
        (first == null ? channel : first).close();
    }

    private void closed() {
        state = State.CLOSING;
        cancelTimeout();
        connections.closed(this);
        queued.values().forEach(Subscription::close);
        if (answer != null) {
            answer.cancel(false);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        ThreadFailureGuard.reportIfFatal(cause);
        if (!(cause instanceof IOException)) { // For example, plain text on a TLS port.
            counters.add(Count.HTTP_INVALID);
        }
        channel.close();
    }
}
