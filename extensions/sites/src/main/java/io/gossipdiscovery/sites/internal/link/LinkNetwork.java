package io.gossipdiscovery.sites.internal.link;

import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.model.Instance;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * The network operations of a link node, as an interface so that tests can simulate them. No method
 * blocks, and all callbacks run on the link node's single thread.
 */
public interface LinkNetwork {
    /** Looks a host name up. The list is empty if that fails. */
    void lookUp(String host, Consumer<List<InetAddress>> listener);

    /** Tries a connection to the port of an instance. */
    void probe(Instance instance, Consumer<TcpProbe.Result> listener);

    /** Returns a connection that opens with its first request. */
    Connection connection(String site, Target target);

    /** A configured URL of a remote site, with one of the addresses to which its host resolves. */
    record Target(URI url, InetSocketAddress address) {
        public boolean isSecure() {
            return url.getScheme().equals("https");
        }

        /** Returns the host of a URL, without the brackets of an IPv6 address. */
        public static String hostOf(URI url) {
            return url.getHost().replace("[", "").replace("]", "");
        }
    }

    /** A connection to a link node of another site, with one request at a time. */
    interface Connection {
        /** Time without progress after which a request fails. */
        Duration TIMEOUT = Duration.ofSeconds(3);

        Target target();

        /** Returns whether the connection is open, and can carry a request now. */
        boolean isReady();

        void send(byte[] message, Listener listener);

        /**
         * Fails the current request if it has made no progress for {@link #TIMEOUT}, and returns
         * true in that case.
         */
        boolean checkTimeout(long nowNanos);

        /** Closes the connection. If a request is pending, its listener is not notified. */
        void close();
    }

    /** Gets the result of a request, at most once. */
    interface Listener {
        /**
         * Called with a complete response of any status. {@code time} runs from sending the request
         * to receiving the response headers.
         */
        void answered(int status, byte[] body, Duration time);

        void failed(PollFailure failure);

        /**
         * Called while a large response is being received, to signal that data is still arriving.
         */
        void progressed();
    }
}
