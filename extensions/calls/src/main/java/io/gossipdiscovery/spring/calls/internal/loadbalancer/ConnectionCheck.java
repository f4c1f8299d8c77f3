package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.internal.transport.TcpProbe;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.security.NoSuchAlgorithmException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundles;

/**
 * Adds a TLS handshake to the node's check of a port, to find out whether an instance is to blame
 * for a call that has failed during its handshake. Thread-safe.
 *
 * <p>The HTTP client's exception is not enough, because it may concern the target of a redirect.
 */
public final class ConnectionCheck {
    /** The read timeout during the TLS handshake. If it elapses, the handshake counts as failed. */
    private static final int HANDSHAKE_MILLIS = 5000;

    private final @Nullable SslBundles bundles;

    /**
     * Creates the check for one application.
     *
     * @param bundles the application's SSL bundles, or null if it has none
     */
    public ConnectionCheck(@Nullable SslBundles bundles) {
        this.bundles = bundles;
    }

    /**
     * Returns whether a TLS handshake with the instance succeeds, which blocks. The trust store of
     * the application's HTTP clients is unknown, so each SSL bundle and the JVM's default are
     * tried. The result is true if calls go through a proxy, because a direct connection proves
     * nothing.
     */
    boolean acceptsHandshake(Target address) {
        if (TcpProbe.isBehindProxy(address.host(), address.port(), true)) {
            return true;
        }
        if (bundles != null) {
            for (String name : bundles.getBundleNames()) {
                if (handshakeSucceeds(address, bundles.getBundle(name).createSslContext())) {
                    return true;
                }
            }
        }
        try {
            return handshakeSucceeds(address, SSLContext.getDefault());
        } catch (NoSuchAlgorithmException e) {
            return false;
        }
    }

    private static boolean handshakeSucceeds(Target address, SSLContext context) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(
                    new InetSocketAddress(address.host(), address.port()), (int) TcpProbe.USUAL_TIMEOUT.toMillis());
            socket.setSoTimeout(HANDSHAKE_MILLIS);
            try (SSLSocket tls =
                    (SSLSocket) context.getSocketFactory().createSocket(socket, address.host(), address.port(), true)) {
                SSLParameters parameters = tls.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                tls.setSSLParameters(parameters);
                tls.startHandshake();
                return true;
            }
        } catch (IOException e) {
            return false;
        }
    }
}
