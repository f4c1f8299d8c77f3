package io.gossipdiscovery.spring.calls;

import static io.gossipdiscovery.applications.SmallApplication.smallWithEndpoints;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.jayway.jsonpath.JsonPath;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.internal.report.SharedResult;
import io.gossipdiscovery.spring.node.GossipNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Real applications call each other in a chain: gateway, shop, orders and stock. */
@Tag("slow")
class CallGraphEndpointTest {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** The database of stock, which hangs until this completes. */
    private static volatile CompletableFuture<Void> database = CompletableFuture.completedFuture(null);

    private final Applications applications = new Applications(Applications.LOAD_BALANCER);
    private final ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();

    @AfterEach
    void close() {
        load.shutdownNow();
        database.complete(null);
        applications.close();
    }

    @Test
    @Tag("release")
    void everyApplicationNamesTheServiceWhoseDependencyHangs() {
        ConfigurableApplicationContext gateway = start("gateway", "shop");
        List<ConfigurableApplicationContext> all =
                new ArrayList<>(List.of(gateway, start("shop", "orders"), start("orders", "stock")));
        ConfigurableApplicationContext stock = start("stock", "");
        load.scheduleWithFixedDelay(() -> call(gateway), 0, 100, TimeUnit.MILLISECONDS);
        await().atMost(LIMIT)
                .until(() ->
                        read(stock, "edges[?(@.lastMinute.calls > 0)].service").size() == 3);

        List<Object> alarms = new CopyOnWriteArrayList<>();
        var watch = load.scheduleWithFixedDelay(
                () -> {
                    alarms.addAll(diagnosis(gateway, "[?(@.severity == 'CRITICAL')]"));
                    alarms.addAll(read(gateway, "edges[*].faults[*]"));
                },
                0,
                200,
                TimeUnit.MILLISECONDS);
        all.add(start("stock", ""));
        stock.close();
        Instant restarted = Instant.now().plus(SharedResult.REFRESH);
        await().atMost(LIMIT)
                .until(() -> Instant.parse(JsonPath.read(get(gateway, "?diagnosis=true"), "$.callGraph.time"))
                        .isAfter(restarted));
        watch.cancel(false);
        assertThatThrownBy(watch::get).isInstanceOf(CancellationException.class);
        assertThat(alarms).as("alarms during a rolling restart").isEmpty();

        database = new CompletableFuture<>();
        for (ConfigurableApplicationContext it : all) {
            await().atMost(LIMIT).untilAsserted(() -> {
                assertThat(diagnosis(it, "[*].affected[*]")).containsExactly("orders", "shop", "gateway");
                assertThat(diagnosis(it, "[*].subject")).startsWith("stock", "orders", "shop");
            });
        }
        assertThat(JsonPath.<List<String>>read(get(all.get(3), ""), "$.problems"))
                .isEmpty();

        database.complete(null);
        for (ConfigurableApplicationContext it : all) {
            await().atMost(LIMIT).until(() -> diagnosis(it, "").isEmpty());
            assertThat(read(it, "edges[*].faults[*]")).isEmpty();
            assertThat(JsonPath.<List<String>>read(
                            get(it, ""), "$.events[?(@.service == 'stock' && @.kind =~ /CALLS_.*/)].kind"))
                    .as("one entry, and a second if the outage was amber before it became red")
                    .hasSizeBetween(1, 2)
                    .containsOnly("CALLS_FAILED");
        }
    }

    @Test
    void onlyARequestForTheCallsAsksTheMembers() {
        ConfigurableApplicationContext shop = start("shop", "");
        AtomicInteger queries = new AtomicInteger();
        shop.getBean(GossipNode.class)
                .discovery()
                .messaging()
                .respond("gossip-discovery.calls", query -> new byte[queries.incrementAndGet()]);

        get(shop, "");
        get(shop, "/services/shop");
        RestClient.create()
                .get()
                .uri("http://127.0.0.1:{port}/actuator/health", Applications.port(shop))
                .retrieve()
                .toBodilessEntity();
        assertThat(queries).hasValue(0);

        assertThat(read(shop, "missing[*].gap")).containsExactly("INVALID");

        assertThat(queries).hasValue(1);
    }

    private ConfigurableApplicationContext start(String name, String next) {
        return applications.start(
                name,
                smallWithEndpoints(Hop.class),
                "next=" + next,
                "management.endpoints.web.exposure.include=gossip,health",
                "logging.level.org.apache.catalina=off");
    }

    private static void call(ConfigurableApplicationContext application) {
        try {
            application.getBean(Hop.class).call();
        } catch (RuntimeException e) {
            // The test is about what the applications report of these failures.
        }
    }

    private static List<Object> read(ConfigurableApplicationContext application, String path) {
        return JsonPath.read(get(application, "?diagnosis=true"), "$.callGraph." + path);
    }

    private static List<Object> diagnosis(ConfigurableApplicationContext application, String path) {
        return JsonPath.read(get(application, "?diagnosis=true"), "$.diagnosis" + path);
    }

    private static String get(ConfigurableApplicationContext application, String rest) {
        return RestClient.create("http://127.0.0.1:" + Applications.port(application))
                .get()
                .uri("/actuator/gossip" + rest)
                .header("Accept", "application/json")
                .retrieve()
                .body(String.class);
    }

    /** Passes a call on to the next service, with a read timeout. */
    @RestController
    static class Hop {
        private final RestClient client;
        private final String next;

        Hop(RestClient.Builder builder, Environment environment) {
            SimpleClientHttpRequestFactory requests = new SimpleClientHttpRequestFactory();
            requests.setReadTimeout(Duration.ofSeconds(1));
            client = builder.clone().requestFactory(requests).build();
            next = environment.getRequiredProperty("next");
        }

        @GetMapping("/hop")
        String call() {
            if (next.isEmpty()) {
                database.join();
                return "in stock";
            }
            return client.get().uri("http://" + next + "/hop").retrieve().body(String.class);
        }
    }
}
