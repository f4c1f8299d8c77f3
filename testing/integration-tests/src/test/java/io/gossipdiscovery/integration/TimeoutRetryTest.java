package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Callers.SERVICE;
import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which calls of each client and gateway are repeated after a real read timeout. */
@Tag("release")
class TimeoutRetryTest {
    private static final ExecutorService THREADS = Executors.newCachedThreadPool();
    private static Callers callers;

    /** What gossip says while the calls wait for the first instance. */
    enum News {
        BOTH_ARE_HEALTHY,
        FIRST_IS_SUSPECT,
        FIRST_IS_REMOVED,
        BOTH_ARE_SUSPECT
    }

    @BeforeAll
    static void start() {
        callers = new Callers(Duration.ofSeconds(1), Duration.ofSeconds(5));
    }

    @AfterAll
    static void stop() {
        THREADS.shutdownNow();
        callers.close();
    }

    @ParameterizedTest
    @EnumSource
    void onlyAGetMovesAndOnlyFromASuspectToAHealthyInstance(News news) throws IOException {
        try (Backend first = Backend.plain();
                Backend second = Backend.plain()) {
            list(first, InstanceState.UP);
            // Load the classes of all clients before their timeouts matter.
            callers.byName.values().forEach(it -> it.succeeds("http", "GET", ""));
            first.arrivals.clear();
            first.neverAnswer();
            var gets = callWithEach("GET", "");
            var posts = callWithEach("POST", "order");
            await().atMost(LIMIT).until(() -> first.arrivals.size() >= gets.size() + posts.size());

            list(second, news == News.BOTH_ARE_SUSPECT ? InstanceState.SUSPECT : InstanceState.UP);
            if (news == News.FIRST_IS_REMOVED) {
                remove(first);
            } else if (news != News.BOTH_ARE_HEALTHY) {
                list(first, InstanceState.SUSPECT);
            }
            List<String> answeredGets = answered(gets);
            List<String> answeredPosts = answered(posts);
            remove(first);
            remove(second);

            boolean moves = news == News.FIRST_IS_SUSPECT || news == News.FIRST_IS_REMOVED;
            assertThat(answeredGets).containsExactlyElementsOf(moves ? gets.keySet() : List.of());
            assertThat(answeredPosts).isEmpty();
            assertThat(first.arrivals).hasSize(gets.size() + posts.size());
            assertThat(second.arrivals).hasSameSizeAs(answeredGets);
        }
    }

    private static Map<String, CompletableFuture<Boolean>> callWithEach(String method, String body) {
        Map<String, CompletableFuture<Boolean>> calls = new TreeMap<>();
        callers.byName.forEach((name, it) ->
                calls.put(name, CompletableFuture.supplyAsync(() -> it.succeeds("http", method, body), THREADS)));
        return calls;
    }

    private static List<String> answered(Map<String, CompletableFuture<Boolean>> calls) {
        return calls.keySet().stream().filter(it -> calls.get(it).join()).toList();
    }

    private static void list(Backend backend, InstanceState state) {
        for (GossipDiscovery node : callers.nodes()) {
            node.externalInstances()
                    .register(
                            instance(backend),
                            state == InstanceState.UP ? ExternalState.ELSEWHERE : ExternalState.UNREACHABLE);
            await().atMost(LIMIT).until(() -> states(node, backend).contains(state));
        }
    }

    private static void remove(Backend backend) {
        for (GossipDiscovery node : callers.nodes()) {
            node.externalInstances().deregister(instance(backend).key());
            await().atMost(LIMIT).until(() -> states(node, backend).isEmpty());
        }
    }

    private static List<InstanceState> states(GossipDiscovery node, Backend backend) {
        return node.catalog().all(SERVICE).stream()
                .filter(it -> it.instance().port() == backend.port())
                .map(CatalogEntry::state)
                .toList();
    }

    private static Instance instance(Backend backend) {
        return Instance.of(SERVICE, "at-" + backend.port(), "127.0.0.1", backend.port());
    }
}
