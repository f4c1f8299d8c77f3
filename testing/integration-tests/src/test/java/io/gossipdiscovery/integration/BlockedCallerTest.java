package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Callers.SERVICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.integration.Callers.Caller;
import io.gossipdiscovery.internal.calls.DownService;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An application whose threads all wait for a service makes no further calls, and must still report the outage. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integration")
class BlockedCallerTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final int THREADS = 10;

    private final Callers callers = new Callers();

    @AfterAll
    void close() {
        callers.close();
    }

    /** Apache's pool would let only five of the calls arrive. */
    Stream<String> clients() {
        return callers.byName.keySet().stream().filter(it -> !it.contains("Apache"));
    }

    /** A reactive client does not report a cancellation, so its calls count only while it keeps making them. */
    @ParameterizedTest
    @MethodSource("clients")
    void onlyWaitingThreadsKeepAnOutageWithoutFurtherCalls(String client) throws IOException {
        Caller caller = callers.byName.get(client);
        Node node = caller.application().getBean(NodeLifecycle.class).discovery();
        try (Backend only = Backend.plain()) {
            callers.register(only.port());
            assertThat(caller.succeeds("http", "POST", "order")).isTrue();
            only.arrivals.clear();
            only.neverAnswer();
            List<CompletableFuture<Boolean>> waiting = Stream.generate(() -> CompletableFuture.supplyAsync(
                            () -> caller.succeeds("http", "POST", "order"), it -> new Thread(it).start()))
                    .limit(THREADS)
                    .toList();
            await().atMost(LIMIT).until(() -> only.arrivals.size() == THREADS);

            List<String> expected = client.matches("Web(Client|Flux).*") ? List.of() : List.of(SERVICE);
            await().atMost(LIMIT).untilAsserted(() -> {
                node.callers()
                        .review(
                                node.catalog(),
                                null,
                                System.nanoTime() + Duration.ofMinutes(4).toNanos());
                assertThat(node.callers().downServices())
                        .map(DownService::service)
                        .isEqualTo(expected);
            });

            only.answerAgain();
            waiting.forEach(CompletableFuture::join);
        }
    }
}
