package io.gossipdiscovery.transport;

import io.netty.channel.IoEvent;
import io.netty.channel.IoRegistration;
import io.netty.channel.nio.NioIoHandle;
import io.netty.channel.nio.NioIoOps;

import jdk.net.ExtendedSocketOptions;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * A non-blocking JDK socket that Netty's event loop watches. A subclass says with {@link #waitFor}
 * what it needs next, and continues in {@link #onReady}. Used on the event loop.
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
    abstract void onReady() throws IOException;

    /** Called if {@link #onReady} throws an exception, or if the timeout is reached. */
    abstract void onFailure(Throwable cause);

    /**
     * Sets the socket and makes it non-blocking. It is closed at the latest when the event loop
     * ends.
     */
    final void use(S socket) throws IOException {
        this.socket = socket;
        eventLoop.openSockets().add(this);
        socket.configureBlocking(false);
    }

    final S socket() {
        return Objects.requireNonNull(socket);
    }

    /** Lets the event loop call {@link #onReady} whenever the given operation is possible. */
    final void waitFor(NioIoOps operation) {
        if (registration == null) {
            // Does not block: on the event loop, Netty registers at once.
            registration = eventLoop.loop().register(this).syncUninterruptibly().getNow();
        }
        registration.submit(operation);
    }

    /** Calls {@link #onFailure} after this time. Does nothing if a timeout is already running. */
    final void startTimeout(Duration time) {
        if (timeout == null) {
            Runnable expire = eventLoop.guarded(() -> onFailure(new SocketTimeoutException()));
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
     * Calls {@link #onReady} now, unless the socket is closed. Passes exceptions to {@link
     * #onFailure}.
     */
    final void proceed() {
        try {
            if (!isClosed) {
                onReady();
            }
        } catch (Throwable e) { // an Error would end the event loop
            log.debug("A socket failed", e);
            if (!(e instanceof IOException || e instanceof UnsupportedAddressTypeException)) {
                eventLoop.failed(e);
            }
            if (!isClosed) {
                onFailure(e);
            }
        }
    }

    /**
     * Turns on TCP keepalive: the kernel probes an idle connection. This shows whether the other
     * machine is still there, and keeps firewalls from dropping the connection.
     */
    static void keepAlive(SocketChannel socket) throws IOException {
        socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        if (socket.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
            socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 120); // seconds
            socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 10); // seconds
            socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 3);
        }
    }

    /** Throws an exception if a connection that must stay idle was closed or has received data. */
    static void checkIdle(SocketChannel socket) throws IOException {
        if (socket.read(ByteBuffer.allocate(1)) != 0) {
            throw new EOFException();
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

    /** Closes the socket without calling {@link #onFailure}. May be called more than once. */
    @Override
    public void close() {
        isClosed = true;
        cancelTimeout();
        if (registration != null) {
            registration.cancel();
        }
        closeSocket();
    }

    /** Closes only the JDK socket. Any thread may call this after the event loop has ended. */
    final void closeSocket() {
        if (socket != null) {
            try {
                socket.close();
            } catch (IOException e) {
                log.debug("Cannot close a socket", e);
            }
            eventLoop.openSockets().remove(this);
        }
    }
}
