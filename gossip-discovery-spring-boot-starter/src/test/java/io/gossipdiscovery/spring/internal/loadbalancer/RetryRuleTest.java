package io.gossipdiscovery.spring.internal.loadbalancer;

import static io.gossipdiscovery.spring.internal.loadbalancer.RetryRouting.CHOOSE_AGAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipConfig;
import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedByInterruptException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import reactor.netty.channel.AbortedException;

/** Which failures allow a {@link Retry}, and where it may go. */
class RetryRuleTest {
    private static final ServiceInstance HEALTHY = at(1);
    private static final ServiceInstance SUSPECT = at(2);
    private static final ServiceInstance OTHER_SUSPECT = at(3);
    private static final ServiceInstance UNLISTED = at(4);
    private static final Exception TIMEOUT = new SocketTimeoutException();
    private static List<CatalogEntry> entries;

    @BeforeAll
    static void listInstances() {
        GossipConfig config = GossipConfig.builder()
                .cluster("test-" + UUID.randomUUID())
                .bind("127.0.0.1", 0)
                .build();
        try (GossipDiscovery node = GossipDiscovery.start(config)) {
            for (ServiceInstance it : List.of(HEALTHY, SUSPECT, OTHER_SUSPECT)) {
                node.externalInstances()
                        .register(
                                Instance.of("orders", it.getInstanceId(), it.getHost(), it.getPort()),
                                it == HEALTHY ? ExternalState.ELSEWHERE : ExternalState.UNREACHABLE);
            }
            entries = await().until(() -> node.catalog().all("orders"), it -> it.size() == 3);
        }
    }

    @Test
    void aTimeoutIsRetriedOnlyIfGossipSuspectsOrHasRemovedTheInstance() {
        assertThat(after(TIMEOUT, SUSPECT)).isNotNull();
        assertThat(Retry.after(TIMEOUT, HEALTHY, false, entries, List.of(), CHOOSE_AGAIN))
                .isNotNull();
        assertThat(after(TIMEOUT, HEALTHY)).isNull();
        assertThat(after(TIMEOUT, UNLISTED)).isNull();
    }

    @Test
    void afterATimeoutOnlyAHealthyInstanceIsCalled() {
        assertThat(List.of(HEALTHY, SUSPECT, OTHER_SUSPECT, UNLISTED))
                .filteredOn(after(TIMEOUT, SUSPECT)::accepts)
                .containsExactly(HEALTHY);
    }

    @Test
    void afterABrokenConnectionOnlyAnotherInstanceIsCalled() {
        Retry retry = after(new EOFException(), HEALTHY);

        assertThat(List.of(HEALTHY, SUSPECT)).filteredOn(retry::accepts).containsExactly(SUSPECT);
        assertThat(retry.accepts(null)).isFalse();
    }

    @Test
    void aConnectionThatClosesWhileTheRequestIsWrittenCountsAsBroken() {
        Exception closed = new IOException(AbortedException.beforeSend());

        assertThat(after(closed, HEALTHY).wasConnected()).isTrue();
    }

    /** Jetty and Reactor Netty throw these if the instance dies just as they take a connection. */
    @Test
    void aPooledConnectionThatHasJustClosedCountsAsBroken() {
        String pool = "reactor.netty.resources.DefaultPooledConnectionProvider$DisposableAcquire";
        Exception ofReactor = new IOException("Error while acquiring");
        ofReactor.setStackTrace(new StackTraceElement[] {new StackTraceElement(pool, "run", null, 0)});

        assertThat(after(ofReactor, HEALTHY).wasConnected()).isTrue();
        assertThat(after(new AsynchronousCloseException(), HEALTHY).wasConnected())
                .isTrue();
    }

    @Test
    void aGatewayCallsTheSameInstanceAgainAfterABrokenConnectionButNotAfterATimeout() {
        assertThat(Retry.after(new EOFException(), HEALTHY, true, entries, entries, CHOOSE_AGAIN)
                        .accepts(HEALTHY))
                .isTrue();
        assertThat(Retry.after(TIMEOUT, SUSPECT, true, entries, entries, CHOOSE_AGAIN)
                        .accepts(SUSPECT))
                .isFalse();
    }

    @Test
    void theFirstListLosesInstancesThatHaveLeftAndGainsNone() {
        var first = new RetryRouting.FirstList(List.of(HEALTHY, SUSPECT, UNLISTED), List.of(HEALTHY, SUSPECT));

        assertThat(first.remaining(List.of(HEALTHY, OTHER_SUSPECT))).containsExactly(HEALTHY, UNLISTED);
    }

    @Test
    void aCancelledCallIsNotRetried() {
        assertThat(after(new ClosedByInterruptException(), SUSPECT)).isNull();
        assertThat(after(new IOException(new InterruptedException()), SUSPECT)).isNull();
        assertThat(after(new IOException(new CancellationException()), SUSPECT)).isNull();
        assertThat(after(new InterruptedIOException(), SUSPECT)).isNull();
        Thread.currentThread().interrupt();
        try {
            assertThat(after(new EOFException(), SUSPECT)).isNull();
        } finally {
            Thread.interrupted();
        }
    }

    @Test
    void aFailureOfAnInterceptorIsNotRetried() {
        assertThat(after(new IOException("status 500"), SUSPECT)).isNull();
        assertThat(after(new IllegalStateException("no token", TIMEOUT), SUSPECT))
                .isNull();
    }

    @Test
    void anAbandonedRetryLeavesTheFirstFailure() {
        ClientRetry client = new ClientRetry(service -> true);
        client.allow(TIMEOUT, after(TIMEOUT, SUSPECT));
        ClientRetry.Attempt<String, Exception> first = () -> {
            throw TIMEOUT;
        };
        ClientRetry.Attempt<String, Exception> second = () -> {
            ClientRetry.checkChoice(OTHER_SUSPECT);
            return "answer";
        };

        assertThatThrownBy(() -> client.send(true, first, second)).isSameAs(TIMEOUT);
    }

    private static Retry after(Exception failure, ServiceInstance called) {
        return Retry.after(failure, called, false, entries, entries, CHOOSE_AGAIN);
    }

    private static ServiceInstance at(int port) {
        return new DefaultServiceInstance("orders-" + port, "orders", "127.0.0.1", port, false);
    }
}
