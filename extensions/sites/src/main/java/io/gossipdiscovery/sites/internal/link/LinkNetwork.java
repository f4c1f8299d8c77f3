package io.gossipdiscovery.sites.internal.link;

import io.gossipdiscovery.bridge.internal.runtime.DnsCache;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.model.Instance;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * The network operations of a link node, as an interface so that tests can simulate them. No method
 * blocks, and all callbacks except those of lookups run on the link node's single thread.
 */
public interface LinkNetwork extends DnsCache.Resolver {
    /** Tries a connection to the port of an instance. */
    void probe(Instance instance, Consumer<TcpProbe.Result> listener);

    /** Returns a connection that opens with its first request. */
    Connection connection(String site, Target target);

    /** A configured URL of a remote site, with one of the addresses to which its host resolves. */
    record Target(URI url, InetSocketAddress address) {
        /** Returns the target at the port of the URL, or at the usual port of its scheme. */
        public static Target of(URI url, InetAddress address) {
            int usualPort = url.getScheme().equals("https") ? 443 : 80;
            int port = url.getPort() > 0 ? url.getPort() : usualPort;
            return new Target(url, new InetSocketAddress(address, port));
        }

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
