package io.gossipdiscovery.transport;

import io.netty.channel.IoEvent;
import io.netty.channel.IoRegistration;
import io.netty.channel.nio.NioIoHandle;
import io.netty.channel.nio.NioIoOps;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.channels.SelectableChannel;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * A non-blocking JDK socket that Netty's event loop watches. A subclass says with {@link #waitFor}
 * what it needs next, and continues in {@link #ready}. Used on the event loop.
 *
 * <p>Netty's channels and buffers are not used: a node sends so few packets that loading and
 * compiling them costs more than they save.
 */
abstract class LoopSocket<S extends SelectableChannel> implements NioIoHandle {
    private static final Logger log = LoggerFactory.getLogger(LoopSocket.class);

    final EventLoopThread eventLoop;

    private @Nullable S socket;
    private @Nullable IoRegistration registration;
    private @Nullable Future<?> timeout;
    private boolean isClosed;

    LoopSocket(EventLoopThread eventLoop) {
        this.eventLoop = eventLoop;
    }

    /** Connects, accepts, reads or writes as much as is possible without blocking. */
    abstract void ready() throws IOException;

    /** Called if {@link #ready} throws an exception, or if the timeout is reached. */
    abstract void failed(Exception cause);

    /** Takes over a new socket. It is closed at the latest when the event loop ends. */
    final void use(S socket) throws IOException {
        this.socket = socket;
        eventLoop.openSockets().add(this);
        socket.configureBlocking(false);
    }

    final S socket() {
        return Objects.requireNonNull(socket);
    }

    /** Lets the event loop call {@link #ready} whenever the given operation is possible. */
    final void waitFor(NioIoOps operation) {
        if (registration == null) {
            registration = eventLoop.loop().register(this).syncUninterruptibly().getNow();
        }
        registration.submit(operation);
    }

    /** Calls {@link #failed} after this time. Does nothing if a timeout is already running. */
    final void startTimeout(Duration time) {
        if (timeout == null) {
            Runnable expire = () -> failed(new SocketTimeoutException());
            timeout = eventLoop.loop().schedule(expire, time.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    final void cancelTimeout() {
        if (timeout != null) {
            timeout.cancel(false);
            timeout = null;
        }
    }

    /**
     * Calls {@link #ready} now, unless the socket is closed. Passes exceptions to {@link #failed}.
     */
    final void proceed() {
        try {
            if (!isClosed) {
                ready();
            }
        } catch (IOException | RuntimeException e) {
            log.debug("A socket failed", e);
            failed(e);
        }
    }

    @Override
    public final void handle(IoRegistration registration, IoEvent event) {
        proceed();
    }

    @Override
    public final SelectableChannel selectableChannel() {
        return socket();
    }

    @Override
    public void close() {
        isClosed = true;
        cancelTimeout();
        if (registration != null) {
            registration.cancel();
        }
        if (eventLoop.openSockets().remove(this)) {
            try {
                socket().close();
            } catch (IOException e) {
                log.debug("Cannot close a socket", e);
            }
        }
    }
}
