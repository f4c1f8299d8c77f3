package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import static io.gossipdiscovery.internal.balancer.ConnectionFailure.BROKEN;
import static io.gossipdiscovery.internal.balancer.ConnectionFailure.REFUSED;
import static io.gossipdiscovery.internal.balancer.ConnectionFailure.TIMED_OUT;
import static io.gossipdiscovery.internal.balancer.ConnectionFailure.TLS;
import static io.gossipdiscovery.internal.balancer.ConnectionFailure.UNKNOWN_HOST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.loadbalancer.ClientExceptions;
import io.netty.channel.ConnectTimeoutException;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.apache.catalina.connector.ClientAbortException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.HttpServerErrorException;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.reactive.function.client.WebClientRequestException;

/** Which exceptions show that the connection to an instance failed. */
class ClientExceptionsTest {
    private static final GossipServiceInstance CALLED =
            new GossipServiceInstance(Instance.of("cart", "cart-1", "127.0.0.1", 8080));

    @ParameterizedTest
    @MethodSource
    void connectionFailuresAreClassifiedByTheirException(Throwable exception, ConnectionFailure failure) {
        assertThat(ClientExceptions.failureOf(exception, CALLED, false)).contains(failure);
    }

    @Test
    void anExceptionOfTheApplicationIsNoFaultOfTheInstance() {
        assertThat(ClientExceptions.outcomeOf(new IllegalStateException("the bulkhead is full")))
                .isEqualTo(Outcome.ABANDONED);
        assertThat(ClientExceptions.outcomeOf(new ConnectionRequestTimeoutException()))
                .isEqualTo(Outcome.ABANDONED);
        assertThat(ClientExceptions.outcomeOf(new ResourceAccessException("", new EOFException())))
                .isEqualTo(Outcome.ERROR);
    }

    @Test
    void anExceptionWithAStatusCountsAsThatStatus() {
        assertThat(ClientExceptions.outcomeOf(new HttpClientErrorException(HttpStatus.NOT_FOUND)))
                .isEqualTo(Outcome.CLIENT_ERROR);
        assertThat(ClientExceptions.outcomeOf(new HttpServerErrorException(HttpStatus.BAD_GATEWAY)))
                .isEqualTo(Outcome.BAD_GATEWAY);
    }

    /** Has the name of Apache's class, which is not on the classpath. */
    private static final class ConnectionRequestTimeoutException extends InterruptedIOException {
        private static final long serialVersionUID = 1L;
    }

    @Test
    void hostNamesMayHaveUpperCaseLetters() {
        GossipServiceInstance called = new GossipServiceInstance(Instance.of("cart", "cart-1", "Cart-Host", 8080));
        ConnectException refused = new ConnectException("Connection refused");
        assertThat(ClientExceptions.failureOf(webClient("http://cart-host:8080/port", refused), called, false))
                .contains(REFUSED);
    }

    /** The messages are those of a German or a Chinese system, or missing. */
    static Stream<Arguments> connectionFailuresAreClassifiedByTheirException() {
        ConnectException refused = new ConnectException("Verbindungsaufbau abgelehnt");
        return Stream.of(
                arguments(refused, REFUSED),
                arguments(new ConnectException(), REFUSED),
                arguments(new IOException(refused), REFUSED),
                arguments(new NoRouteToHostException("没有到主机的路由"), REFUSED),
                arguments(whileConnecting(new SocketException("网络不可达")), REFUSED),
                arguments(whileConnecting(new SocketTimeoutException()), TIMED_OUT),
                arguments(new HttpConnectTimeoutException(""), TIMED_OUT),
                arguments(new ConnectTimeoutException(), TIMED_OUT),
                arguments(webClient("http://127.0.0.1:8080/port", refused), REFUSED),
                arguments(new SocketException("Datenübergabe unterbrochen (broken pipe)"), BROKEN),
                arguments(new IOException("连接被对方重设"), BROKEN),
                arguments(new IOException(new EOFException()), BROKEN),
                arguments(new UnknownHostException("cart"), UNKNOWN_HOST),
                arguments(new SSLHandshakeException("No name matches"), TLS),
                arguments(new SSLException(new SocketException()), BROKEN),
                arguments(new ClosedChannelException(), BROKEN),
                arguments(new PrematureCloseException(), BROKEN));
    }

    @Test
    void aGatewayWrapsTheExceptionOfItsClient() {
        Throwable wrapped = blocking("http://127.0.0.1:8080/port", new ConnectException());

        assertThat(ClientExceptions.failureOf(wrapped, CALLED, true)).contains(REFUSED);
    }

    @Test
    void aTimeoutOrAnInterruptionIsATimeout() {
        assertThat(Stream.of(
                        new SocketTimeoutException(),
                        new IOException(new InterruptedException()),
                        new TimeoutException()))
                .map(ClientExceptions::outcomeOf)
                .containsOnly(Outcome.TIMEOUT);
    }

    @Test
    void aClientOfTheGatewayThatHangsUpIsNotTheFaultOfTheInstance() {
        Throwable aborted = blocking("http://127.0.0.1:8080/port", new ClientAbortException(new EOFException()));

        assertThat(ClientExceptions.failureOf(aborted, CALLED, true)).isEmpty();
        assertThat(ClientExceptions.outcomeOf(aborted)).isEqualTo(Outcome.ABANDONED);
    }

    /** Gives an exception the stack of a real attempt to connect. */
    private static IOException whileConnecting(IOException exception) {
        exception.setStackTrace(
                catchThrowable(() -> new Socket("127.0.0.1", 1).close()).getStackTrace());
        return exception;
    }

    @ParameterizedTest
    @MethodSource
    void otherExceptionsAreNotConnectionFailures(Throwable failure) {
        assertThat(ClientExceptions.failureOf(failure, CALLED, false)).isEmpty();
    }

    static Stream<Throwable> otherExceptionsAreNotConnectionFailures() {
        ConnectException refused = new ConnectException("Connection refused");
        return Stream.of(
                // Slow responses.
                new SocketTimeoutException("Read timed out"),
                new IOException("no answer", new SocketTimeoutException("Read timed out")),
                new HttpTimeoutException("request timed out"),
                new TimeoutException(),
                // HTTP responses.
                new HttpServerErrorException(HttpStatus.SERVICE_UNAVAILABLE),
                new FileNotFoundException("/error"),
                // Problems of the caller.
                new BindException(),
                new AsynchronousCloseException(),
                new IllegalStateException("closed", refused),
                // Requests to other servers during the call.
                blocking("http://127.0.0.1:9090/token", refused),
                webClient("http://127.0.0.1:9090/token", refused),
                webClient("http://tokens/token", refused));
    }

    /** Has the message of {@code RestClient}. */
    private static ResourceAccessException blocking(String uri, IOException cause) {
        return new ResourceAccessException(
                "I/O error on GET request for \"" + uri + "\": " + cause.getMessage(), cause);
    }

    private static WebClientRequestException webClient(String uri, Throwable cause) {
        return new WebClientRequestException(cause, HttpMethod.GET, URI.create(uri), new HttpHeaders());
    }

    /** Has the name of Reactor Netty's exception, which has no public constructor. */
    private static final class PrematureCloseException extends IOException {
        private static final long serialVersionUID = 1;
    }
}
