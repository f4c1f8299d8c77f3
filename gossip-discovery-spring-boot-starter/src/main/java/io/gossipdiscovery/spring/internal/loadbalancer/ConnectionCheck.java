package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.transport.TcpProbe;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundles;

import java.io.IOException;
import java.net.BindException;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * Opens a test connection, without sending a request, to find out whether an instance is to blame
 * for a failed call. Thread-safe.
 *
 * <p>The HTTP client's exception is not enough, because it may concern the target of a redirect, or
 * an upload that a gateway's client has aborted.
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
     * Tries to connect to the instance, which blocks. No failure is reported if this machine has
     * run out of sockets or ports, or if calls go through a proxy, because the result would say
     * nothing about the instance.
     *
     * @param seen how the application's HTTP client has failed. If it is {@code TLS}, the check
     *     includes a handshake
     */
    Optional<ConnectionFailure> check(Target address, ConnectionFailure seen) {
        if (TcpProbe.isBehindProxy(address.host(), address.port(), false)
                || TcpProbe.isBehindProxy(address.host(), address.port(), true)) {
            return Optional.empty();
        }
        try (TcpProbe probe = connect(address)) {
            if (probe.failure().isPresent()) {
                IOException failure = probe.failure().get();
                return failure instanceof BindException || !canOpenSocket()
                        ? Optional.empty()
                        : ClientExceptions.failureOf(failure);
            }
        }
        return seen != ConnectionFailure.TLS || anyHandshakeSucceeds(address)
                ? Optional.empty()
                : Optional.of(seen);
    }

    private static boolean canOpenSocket() {
        try {
            SocketChannel.open().close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Returns whether a TLS handshake with the instance succeeds. The trust store of the
     * application's HTTP clients is unknown, so each SSL bundle and the JVM's default are tried.
     */
    private boolean anyHandshakeSucceeds(Target address) {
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
        try (TcpProbe probe = connect(address)) {
            if (probe.failure().isPresent()) {
                return false;
            }
            Socket socket = probe.socket();
            socket.setSoTimeout(HANDSHAKE_MILLIS);
            try (SSLSocket tls =
                    (SSLSocket)
                            context.getSocketFactory()
                                    .createSocket(socket, address.host(), address.port(), true)) {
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

    private static TcpProbe connect(Target address) {
        return new TcpProbe(address.host(), address.port(), TcpProbe.USUAL_TIMEOUT);
    }
}
