package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.routing.Balancer.Outcome;
import io.gossipdiscovery.routing.ConnectionFailure;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.util.ClassUtils;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.reactive.function.client.WebClientRequestException;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

import javax.net.ssl.SSLException;

/**
 * Reads from the exception of an HTTP client how the connection to an instance failed. HTTP error
 * statuses and read timeouts do not count as connection failures.
 *
 * <p>No failure proves that the request was not sent: it may be about a second connection that the
 * client has opened by itself.
 */
final class ClientExceptions {
    /** Maximum number of nested causes to look at. */
    private static final int MAX_CAUSES = 8;

    /**
     * Class names of the exceptions that HTTP clients throw when a connection closes before the
     * response arrives. Names are used because the client libraries may not be on the classpath.
     */
    private static final Set<String> CLOSED_WITHOUT_RESPONSE =
            Set.of("NoHttpResponseException", "PrematureCloseException");

    private static final boolean HAS_WEB_CLIENT =
            ClassUtils.isPresent(
                    "org.springframework.web.reactive.function.client.WebClientRequestException",
                    ClientExceptions.class.getClassLoader());

    private ClientExceptions() {}

    /** Returns what the balancer learns from the exception. */
    static Outcome outcomeOf(Throwable exception, ServiceInstance called) {
        ConnectionFailure failure = failureOf(exception, called).orElse(null);
        if (failure != null) {
            return switch (failure) {
                case REFUSED, UNKNOWN_HOST, TLS -> Outcome.IGNORED; // ejection handles these
                case TIMED_OUT -> Outcome.TIMEOUT;
                case BROKEN -> Outcome.ERROR;
            };
        }
        // Each library has a class of its own, such as ReadTimeoutException.
        Throwable cause = exception;
        for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
            if (cause.getClass().getSimpleName().contains("Timeout")) {
                return Outcome.TIMEOUT;
            }
            cause = cause.getCause();
        }
        return Outcome.ERROR;
    }

    /** Returns how the connection failed, or empty if the exception has another cause. */
    static Optional<ConnectionFailure> failureOf(Throwable exception, ServiceInstance called) {
        return isAbout(called, exception) ? failureOf(exception) : Optional.empty();
    }

    /** Returns the same for an exception that is known to come from the connection. */
    static Optional<ConnectionFailure> failureOf(Throwable exception) {
        Throwable cause = exception;
        for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
            if (isLocalProblem(cause)) {
                return Optional.empty();
            }
            if (isConnectTimeout(cause)) {
                return Optional.of(ConnectionFailure.TIMED_OUT);
            }
            if (isSlowResponse(cause)) {
                return Optional.empty();
            }
            if (isRefused(cause)) {
                return Optional.of(ConnectionFailure.REFUSED);
            }
            if (cause instanceof UnknownHostException
                    || cause instanceof UnresolvedAddressException) {
                return Optional.of(ConnectionFailure.UNKNOWN_HOST);
            }
            if (isBroken(cause)) {
                return Optional.of(ConnectionFailure.BROKEN);
            }
            if (cause instanceof SSLException) {
                return Optional.of(ConnectionFailure.TLS);
            }
            cause = cause.getCause();
        }
        return Optional.empty();
    }

    /**
     * Returns false if the exception names the URL of a server other than the called instance. That
     * happens if an interceptor fails to fetch a token, for example.
     */
    private static boolean isAbout(ServiceInstance called, Throwable exception) {
        String host = called.getHost().toLowerCase(Locale.ROOT);
        String address = "//" + host + ":" + called.getPort();
        if (exception instanceof ResourceAccessException) {
            return contains(exception, address);
        }
        if (HAS_WEB_CLIENT && exception instanceof WebClientRequestException request) {
            return request.getUri().toString().toLowerCase(Locale.ROOT).contains(address);
        }
        return exception instanceof IOException
                || exception instanceof UncheckedIOException
                || exception.getCause() instanceof SSLException; // as Netty's decoder throws it
    }

    /** Returns whether this machine ran out of ephemeral ports or file descriptors. */
    private static boolean isLocalProblem(Throwable cause) {
        return contains(cause, "assign requested address", "too many open files");
    }

    private static boolean isConnectTimeout(Throwable cause) {
        return cause instanceof HttpConnectTimeoutException
                || cause instanceof ConnectException && contains(cause, "timed out")
                || cause instanceof SocketTimeoutException && contains(cause, "connect");
    }

    private static boolean isSlowResponse(Throwable cause) {
        return cause instanceof SocketTimeoutException || cause instanceof HttpTimeoutException;
    }

    private static boolean isRefused(Throwable cause) {
        return cause instanceof ConnectException || cause instanceof NoRouteToHostException;
    }

    private static boolean isBroken(Throwable cause) {
        boolean isClosedByThisApplication = cause instanceof AsynchronousCloseException;
        return cause instanceof EOFException
                || cause instanceof ClosedChannelException && !isClosedByThisApplication
                || CLOSED_WITHOUT_RESPONSE.contains(cause.getClass().getSimpleName())
                || cause instanceof IOException
                        && contains(
                                cause,
                                "connection reset",
                                "broken pipe",
                                "connection was aborted",
                                "unreachable");
    }

    private static boolean contains(Throwable cause, String... texts) {
        String message = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
        return List.of(texts).stream().anyMatch(message::contains);
    }
}
