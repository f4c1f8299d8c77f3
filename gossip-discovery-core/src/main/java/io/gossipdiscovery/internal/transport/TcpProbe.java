package io.gossipdiscovery.internal.transport;

import io.netty.channel.ConnectTimeoutException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Objects;

/**
 * Tries to connect to a TCP port, without sending anything and without a proxy. These methods
 * block, so the event loop uses {@link PortProbe} instead.
 */
public final class TcpProbe {

    /** The default timeout of a probe. */
    public static final Duration USUAL_TIMEOUT = Duration.ofSeconds(1);

    /** The number of probes in a row without a reply after which a port counts as down. */
    public static final int MAX_SILENT = 3;

    /** How a probe has ended. */
    public enum Result {
        /** A program listens on the port. */
        ACCEPTED,

        /**
         * The machine has accepted the connection, but no program has reacted to it, as in a frozen
         * process. Only {@link PortProbe#checkProgram} tells this apart from {@link #ACCEPTED}.
         */
        STALLED,

        /** The machine is there, but no program listens on the port. */
        REFUSED,
        /** The machine did not answer in time, or was not found. */
        NO_REPLY,
        /**
         * This machine could not attempt the connection, for example because it has no file
         * descriptor left.
         */
        LOCAL_ERROR;

        /**
         * Classifies an established connection as ACCEPTED, or as REFUSED if the socket has
         * connected to itself. That can happen if nothing listens on a local port and the socket is
         * assigned the same port as its source.
         */
        static Result ofConnection(SocketAddress local, SocketAddress remote) {
            return Objects.equals(local, remote) ? REFUSED : ACCEPTED;
        }

        /**
         * Classifies a failed connection attempt by the type of the exception. The message is not
         * used, because it may be localized.
         */
        static Result ofFailure(Throwable cause) {
            if (cause instanceof SocketTimeoutException
                    || cause instanceof ConnectTimeoutException
                    || cause instanceof NoRouteToHostException
                    || cause instanceof UnknownHostException) {
                return NO_REPLY;
            }
            return cause instanceof ConnectException ? REFUSED : LOCAL_ERROR;
        }
    }

    private TcpProbe() {}

    /** Opens a connection, closes it immediately and returns the result. */
    public static Result once(String host, int port, Duration timeout) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            InetSocketAddress address = new InetSocketAddress(host, port);
            socket.connect(address, (int) timeout.toMillis());
            Result result = Result.ofConnection(socket.getLocalSocketAddress(), address);
            if (result == Result.REFUSED) {
                socket.setSoLinger(true, 0); // frees the port at once
            }
            return result;
        } catch (IOException e) {
            return Result.ofFailure(e);
        }
    }

    /** Does the same as {@link #once(String, int, Duration)} with the usual timeout. */
    public static Result once(String host, int port) {
        return once(host, port, USUAL_TIMEOUT);
    }

    /**
     * Probes the port of an instance. Returns {@link Result#LOCAL_ERROR} without connecting if the
     * JVM is configured to reach the instance through a proxy, because a direct connection would
     * prove nothing.
     */
    public static Result of(String host, int port, boolean isSecure, Duration timeout) {
        return isBehindProxy(host, port, isSecure) ? Result.LOCAL_ERROR : once(host, port, timeout);
    }

    /**
     * Returns whether the settings of the JVM send HTTP requests for an address through a proxy.
     */
    public static boolean isBehindProxy(String host, int port, boolean isSecure) {
        ProxySelector selector = ProxySelector.getDefault();
        try {
            URI url = new URI(isSecure ? "https" : "http", null, host, port, null, null, null);
            return selector != null && !selector.select(url).contains(Proxy.NO_PROXY);
        } catch (URISyntaxException | IllegalArgumentException e) {
            return false;
        }
    }
}
