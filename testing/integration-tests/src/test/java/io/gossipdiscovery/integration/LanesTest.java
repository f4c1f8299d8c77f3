package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.springframework.boot.WebApplicationType.REACTIVE;
import static org.springframework.boot.WebApplicationType.SERVLET;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.integration.LaneApplications.FailingLeaf;
import io.gossipdiscovery.integration.LaneApplications.Leaf;
import io.gossipdiscovery.integration.LaneApplications.MvcGateway;
import io.gossipdiscovery.integration.LaneApplications.Orders;
import io.gossipdiscovery.integration.LaneApplications.Shop;
import io.gossipdiscovery.integration.LaneApplications.WebFluxGateway;
import io.gossipdiscovery.internal.balancer.CallSeries;
import io.gossipdiscovery.internal.report.metrics.CallGraph.Edge;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.internal.transport.encryption.KeyRing;
import io.gossipdiscovery.internal.transport.encryption.LaneHeaders;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import reactor.core.publisher.Hooks;

/** Real applications, three hops behind each gateway: shop calls orders, which calls stock. */
@Tag("slow")
@TestInstance(Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings("removal")
class LanesTest {

    private static final String KEY = EncryptionKey.generate();
    private static final String SHARED = "shop orders stock";
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Applications applications = new Applications();
    private final List<ConfigurableApplicationContext> callers = new ArrayList<>();
    private ConfigurableApplicationContext stock;
    private ConfigurableApplicationContext shop;
    private ConfigurableApplicationContext orders;
    private ConfigurableApplicationContext withSpringRetry;
    private List<ConfigurableApplicationContext> gateways;
    private String laneHeader;

    @BeforeAll
    void start() {
        stock = start(SERVLET, "stock", Leaf.class);
        String outside = "http://127.0.0.1:" + Applications.port(stock);
        orders = start(REACTIVE, "orders", Orders.class);
        shop = start(
                SERVLET,
                "shop",
                Shop.class,
                "spring.cloud.discovery.client.simple.instances.partner[0].uri=" + outside,
                "gossip.discovery.load-balancer.fallback=http://127.0.0.1:" + Applications.port(orders));
        withSpringRetry = start(SERVLET, "retrying", Shop.class, "spring.cloud.loadbalancer.retry.enabled=true");
        gateways = List.of(
                start(
                        REACTIVE,
                        "flux",
                        WebFluxGateway.class,
                        "outside=" + outside,
                        "spring.cloud.gateway.server.webflux.enabled=true"),
                start(SERVLET, "mvc", MvcGateway.class, "outside=" + outside));
        callers.addAll(List.of(orders, shop, withSpringRetry));
        callers.addAll(gateways);
        startInLane(
                SERVLET,
                "stock",
                "pr-42",
                Leaf.class,
                "gossip.discovery.services[0].name=random",
                "gossip.discovery.services[0].port=1");
        laneHeader = laneHeaderOf("pr-42", "stock");
        gateways.forEach(it -> await().atMost(LIMIT)
                .until(() -> get(it, "/chain/whoami").body().equals(SHARED)));
    }

    @AfterAll
    void close() {
        applications.close();
        Hooks.disableAutomaticContextPropagation();
    }

    @Test
    void laneRequestsReachTheLaneAndNoOthersDo() throws Exception {
        List<Callable<Void>> requests = new ArrayList<>();
        for (int i = 0; i < 600; i++) {
            var gateway = gateways.get(i % 2);
            boolean hasLaneHeader = i / 2 % 2 == 0;
            requests.add(() -> {
                var response =
                        hasLaneHeader ? get(gateway, "/chain/whoami", laneHeader) : get(gateway, "/chain/whoami");
                assertThat(response.body()).isEqualTo(hasLaneHeader ? SHARED + "@pr-42" : SHARED);
                return null;
            });
        }
        runTogether(requests);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "restClient",
                "restTemplate",
                "httpInterface",
                "webClient",
                "secondWebClient",
                "returnedMono",
                "feign",
                "circuitBreaker",
                "async",
                "asyncRestTemplate",
                "wrappedExecutor",
                "delayedWebClient",
                "boundedElastic"
            })
    void aWayOfCallingKeepsTheLaneHeaderAndLeavesNoneOnItsThreads(String way) throws Exception {
        boolean isOfWebFlux = way.equals("delayedWebClient") || way.equals("boundedElastic");
        List<Callable<Void>> requests = new ArrayList<>();
        for (var caller : isOfWebFlux ? List.of(orders) : List.of(shop, withSpringRetry)) {
            for (int i = 0; i < 10; i++) {
                requests.add(() -> {
                    assertThat(get(caller, "/way/" + way, laneHeader).body()).isEqualTo("stock@pr-42");
                    assertThat(get(caller, "/way/" + way).body()).isEqualTo("stock");
                    return null;
                });
            }
        }
        runTogether(requests);
    }

    @Test
    void aHeaderThatIsCopiedFromAnOrdinaryRequestIsNoLaneHeader() {
        RestClient client = shop.getBean(RestClient.Builder.class).build();

        for (String missing : new String[] {null, ""}) {
            var call = client.get().uri("http://stock/header").headers(it -> it.add("Gossip-Lane", missing));
            assertThat(call.retrieve().body(String.class)).isEqualTo("none");
        }
    }

    @Test
    void anExecutorThatPropagatesNothingLosesTheLaneHeader() throws Exception {
        assertThat(get(shop, "/way/ownExecutor", laneHeader).body()).isEqualTo("stock");
    }

    @Test
    void theRequestCarriesTheLaneHeaderIfObservationsAreOff() throws Exception {
        String off = "management.observations.enable.all=false";
        try (var mvc = start(SERVLET, "quiet", Shop.class, off);
                var flux = start(REACTIVE, "calm", Orders.class, off)) {
            assertThat(get(mvc, "/way/restTemplate", laneHeader).body()).isEqualTo("stock@pr-42");
            assertThat(get(flux, "/way/delayedWebClient", laneHeader).body()).isEqualTo("stock@pr-42");
        }
    }

    @Test
    void aBadLaneHeaderIsRefusedAndNotLogged(CapturedOutput output) throws Exception {
        String cluster = shop.getBean(NodeLifecycle.class).cluster();
        List<String[]> bad = List.of(
                new String[] {"pr-42"},
                new String[] {"pr-42:stock"},
                new String[] {"pr-42:stock:"},
                new String[] {laneHeader.replace("stock", "orders")},
                new String[] {""},
                new String[] {laneHeader.substring(0, laneHeader.length() - 1)},
                new String[] {laneHeaderOf("pr-43", "stock").replace("pr-43", "pr-42")},
                new String[] {laneHeader, laneHeader},
                new String[] {laneHeader, "pr-43"},
                new String[] {laneHeader + "," + laneHeader},
                new String[] {laneHeader + "A".repeat(4000)},
                new String[] {sign(KEY, "another-cluster", "pr-42", "stock")},
                new String[] {sign(EncryptionKey.generate(), cluster, "pr-42", "stock")});
        int logged = output.length();

        for (String[] laneHeaders : bad) {
            for (var entrance : List.of(gateways.get(0), gateways.get(1), shop, orders, stock)) {
                var response = get(entrance, "/chain/whoami", laneHeaders);
                assertThat(response.statusCode()).isEqualTo(400);
                assertThat(response.headers().allValues("Cache-Control")).containsExactly("no-store");
                assertThat(response.body()).startsWith("The header Gossip-Lane is not valid");
            }
        }

        assertThat(output.toString().substring(logged))
                .doesNotContainIgnoringCase("lane")
                .doesNotContain("pr-42");
    }

    @Test
    void theLaneHeaderTravelsOnlyToThisSiteAndToTheFallback() throws Exception {
        var link = shop.getBean(NodeLifecycle.class).discovery().externalInstances();
        link.announce(new SiteLink("eu", "us", 0, SiteLink.State.LINKED, Instant.EPOCH, Duration.ZERO, ""));
        link.register(
                Instance.of("ledger", "far", "127.0.0.1", Integer.parseInt(Applications.port(stock)))
                        .withRemote(new Instance.Remote("us", true, true, 0)),
                ExternalState.ELSEWHERE);
        await().atMost(LIMIT).until(() -> get(shop, "/call/ledger/header").statusCode() == 200);

        assertThat(get(shop, "/call/ledger/header", laneHeader).body()).isEqualTo("none");
        assertThat(get(shop, "/call/stock--eu/whoami", laneHeader).body()).isEqualTo("stock@pr-42");
        assertThat(get(shop, "/call/partner/header", laneHeader).body()).isEqualTo("none");
        assertThat(get(shop, "/call/elsewhere/header", laneHeader).body())
                .as("the fallback")
                .isEqualTo(laneHeader);
        for (var gateway : gateways) {
            assertThat(get(gateway, "/header", laneHeader).body()).isEqualTo("none");
            assertThat(get(gateway, "/header?moved=1", laneHeader).body()).isEqualTo("none");
            assertThat(get(gateway, "/whoami", laneHeader).body())
                    .as("a filter has removed it")
                    .isEqualTo("stock");
            assertThat(get(gateway, "/chain/header", laneHeaderOf("absent", "billing"))
                            .body())
                    .isEqualTo("shop orders " + laneHeaderOf("absent", "billing"));
        }
    }

    @Test
    void nothingListsTheLaneAndNoOutputHasTheLaneHeader(CapturedOutput output) throws Exception {
        get(shop, "/way/restClient", laneHeader);
        DiscoveryClient discovery = shop.getBean(DiscoveryClient.class);

        assertThat(discovery.getServices())
                .noneMatch(it -> it.contains("pr-42"))
                .doesNotContain("random");
        assertThat(discovery.getInstances("stock"))
                .extracting(ServiceInstance::getInstanceId)
                .containsExactly("stock");
        assertThat(discovery.getInstances("stock@pr-42")).isEmpty();
        assertThat(get(shop, "/actuator/gossip/targets").body())
                .contains("stock")
                .doesNotContain("pr-42");
        String secret = laneHeader.substring("pr-42:stock:".length());
        assertThat(get(shop, "/actuator/gossip?calls=true", laneHeader).body())
                .contains("\"lane\":\"pr-42\"")
                .doesNotContain(secret);
        assertThat(output).doesNotContain(secret);
    }

    @Test
    void aLaneInstanceAddsTheHeaderToItsOwnCalls() throws Exception {
        try (var inLane =
                startInLane(REACTIVE, "orders", "pr-7", Orders.class, "gossip.discovery.lane-services=billing")) {
            String own = laneHeaderOf("pr-7", "orders", "billing");
            assertThat(get(inLane, "/chain/header").body()).isEqualTo("orders@pr-7 " + own);
            assertThat(inLane.getBean(RestTemplate.class).getForObject("http://stock/header", String.class))
                    .isEqualTo(own);
            assertThat(get(inLane, "/chain/header", laneHeaderOf("pr-7", "tax")).body())
                    .isEqualTo("orders@pr-7 " + laneHeaderOf("pr-7", "orders", "billing", "tax"));
            assertThat(get(inLane, "/chain/whoami", laneHeader).body()).isEqualTo("orders@pr-7 stock@pr-42");
            assertThat(get(gateways.get(0), "/chain/whoami", laneHeaderOf("pr-7", "billing"))
                            .body())
                    .as("a service that the lane header does not name")
                    .isEqualTo("shop orders@pr-7 stock");
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(edges()).contains("shop orders@pr-7", "orders@pr-7 stock"));
        }
        awaitLane("orders", "pr-7", List::isEmpty);
        assertThat(get(gateways.get(0), "/chain/whoami", laneHeaderOf("pr-7", "billing"))
                        .body())
                .isEqualTo(SHARED);
        await().atMost(LIMIT).untilAsserted(() -> assertThat(edges()).noneMatch(it -> it.contains("pr-7")));
    }

    private List<String> edges() {
        List<Edge> edges = shop.getBean(NodeLifecycle.class)
                .discovery()
                .diagnostics()
                .diagnose()
                .callGraph()
                .edges();
        return edges.stream().map(it -> it.caller() + " " + it.service()).toList();
    }

    @Test
    void aBrokenLaneCountsForNoSharedService() throws Exception {
        for (int i = 0; i < 40; i++) {
            String either = i < 38 ? laneHeader : laneHeaderOf("unknown", "stock");
            assertThat(get(gateways.get(i % 2), "/chain/broken", either).statusCode())
                    .isGreaterThanOrEqualTo(500);
        }

        for (var caller : callers) {
            for (String service : List.of("shop", "orders", "stock")) {
                var calls = caller.getBean(ApplicationRouting.class)
                        .balancer(service)
                        .map(it -> it.balancer().window().series(0, System.nanoTime()))
                        .map(it -> it.between(0, CallSeries.SECONDS));
                assertThat(calls.map(it -> it.errors()).orElse(0L)).as(service).isZero();
            }
        }
    }

    @Test
    void retriesStayInTheLane() throws Exception {
        var first = startInLane(SERVLET, "stock", "pr-9", Leaf.class);
        var second = startInLane(SERVLET, "stock", "pr-9", Leaf.class, "gossip.discovery.instance-id=second");
        awaitLane("stock", "pr-9", it -> it.size() == 2 && it.stream().allMatch(CatalogEntry::isUp));
        String laneHeader = laneHeaderOf("pr-9", "stock");

        Applications.stopServer(first);
        for (int i = 0; i < 4; i++) {
            for (String way : List.of("restClient", "webClient", "feign")) {
                assertThat(get(shop, "/way/" + way, laneHeader).body()).as(way).isEqualTo("second");
            }
            assertThat(get(withSpringRetry, "/way/restClient", laneHeader).body())
                    .isEqualTo("second");
            assertThat(get(orders, "/way/delayedWebClient", laneHeader).body()).isEqualTo("second");
        }

        Applications.kill(first);
        Applications.kill(second);
    }

    @Test
    void noStateOfAPreviewLetsTheSharedCodeAnswer(CapturedOutput output) throws Exception {
        String laneHeader = laneHeaderOf("pr-5", "stock");
        FailingLeaf.whileStarting = () -> assertUnavailable(laneHeader, shop);
        assertThatThrownBy(() -> startInLane(SERVLET, "stock", "pr-5", FailingLeaf.class))
                .hasRootCauseMessage(FailingLeaf.ERROR);
        assertUnavailable(laneHeader, shop);

        var crashing = startInLane(SERVLET, "stock", "pr-5", Leaf.class);
        assertThat(get(shop, "/way/restClient", laneHeader).body()).isEqualTo("stock@pr-5");
        Applications.kill(crashing);
        assertThat(get(shop, "/way/restClient", laneHeader).statusCode()).isGreaterThanOrEqualTo(500);
        awaitLane("stock", "pr-5", List::isEmpty);
        try (var late = start(SERVLET, "late", Shop.class)) {
            assertUnavailable(laneHeader, late);
        }
        for (var gateway : gateways) {
            assertThat(get(gateway, "/chain/whoami", laneHeader).statusCode()).isGreaterThanOrEqualTo(500);
            var response = get(gateway, "/chain/whoami", laneHeaderOf("pr-5", "shop"));
            assertThat(response.statusCode() + " " + response.body())
                    .startsWith("503 Calls to shop in the lane pr-5 fail");
        }

        startInLane(SERVLET, "stock", "pr-5", Leaf.class).close();
        awaitLane("stock", "pr-5", List::isEmpty);
        assertUnavailable(laneHeader, withSpringRetry);
        assertThat(get(shop, "/way/restClient").body()).isEqualTo("stock");
        await().atMost(LIMIT).untilAsserted(() -> assertThat(output).contains("Calls to stock in the lane pr-5 fail"));
    }

    private Void assertUnavailable(String laneHeader, ConfigurableApplicationContext caller) throws Exception {
        List<HttpResponse<String>> responses = new ArrayList<>();
        for (String way : List.of(
                "restClient", "restTemplate", "webClient", "returnedMono", "feign", "circuitBreaker", "async")) {
            responses.add(get(caller, "/way/" + way, laneHeader));
        }
        responses.add(get(orders, "/way/delayedWebClient", laneHeader));
        responses.add(get(orders, "/way/boundedElastic", laneHeader));
        assertThat(responses)
                .allSatisfy(it -> assertThat(it.statusCode() + " " + it.body())
                        .startsWith("503 Calls to stock in the lane pr-5 fail"));
        return null;
    }

    @Test
    void aSharedInstanceRefusesARequestWhoseLaneHeaderNamesIt() throws Exception {
        String both = laneHeaderOf("pr-42", "orders", "stock");

        for (var shared : List.of(stock, orders)) {
            var response = get(shared, "/whoami", both);
            assertThat(response.statusCode()).isEqualTo(503);
            assertThat(response.body()).contains("in the lane pr-42", "Share a link");
        }
        assertThat(get(shop, "/whoami", both).body()).isEqualTo("shop");
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    void aNodeThatIsDownRefusesLaneHeadersButItsManagementPortIgnoresThem(WebApplicationType type) throws Exception {
        try (var front = start(
                type,
                "front",
                Leaf.class,
                "management.server.port=0",
                // Tomcat and Netty both offer a reactive management server.
                "spring.main.allow-bean-definition-overriding=true",
                "gossip.discovery.registration.enabled=false",
                "spring.cloud.loadbalancer.enabled=false")) {
            String management = front.getEnvironment().getRequiredProperty("local.management.port");
            assertThat(get(management, "/actuator/gossip", "bad").statusCode()).isEqualTo(200);
            assertThat(get(front, "/whoami", laneHeaderOf("pr-42", "front")).statusCode())
                    .isEqualTo(503);
            assertThat(get(front, "/whoami", laneHeader).body()).isEqualTo("front");

            front.getBean(NodeLifecycle.class).stop();

            assertThat(get(front, "/whoami", laneHeader).statusCode()).isEqualTo(503);
            assertThat(get(front, "/whoami").body()).isEqualTo("front");
        }
    }

    @Test
    void theCallsToALaneStayInTheCallGraphAfterARestart() throws Exception {
        try (var caller = start(SERVLET, "restarted", Shop.class)) {
            get(caller, "/way/restClient", laneHeader);
            caller.getBean(NodeLifecycle.class).stop();
            caller.getBean(NodeLifecycle.class).start();

            assertThat(get(caller, "/way/restClient", laneHeader).body()).isEqualTo("stock@pr-42");

            await().atMost(LIMIT).untilAsserted(() -> assertThat(edges()).contains("restarted stock@pr-42"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lane=", "lanes=pr-1", "lanes[0]=pr-1", "lane-name=pr-1"})
    void aPreviewThatHasLostItsLaneDoesNotStart(String property) {
        assertThatThrownBy(() -> start(SERVLET, "stock", Leaf.class, "gossip.discovery." + property))
                .hasStackTraceContaining("join the shared service");
    }

    @Test
    void aBalancerOfTheApplicationDoesNotSendLaneCallsPastTheLane() throws Exception {
        Instance shared = Instance.of("random", "shared", "127.0.0.1", Integer.parseInt(Applications.port(stock)));
        var node = stock.getBean(NodeLifecycle.class).discovery();
        node.register(shared);
        try {
            await().atMost(LIMIT)
                    .until(() -> get(withSpringRetry, "/call/random/whoami").body(), "stock"::equals);
            for (String it : List.of(laneHeader, laneHeaderOf("absent", "random"))) {
                assertThat(get(withSpringRetry, "/call/random/whoami", it).body())
                        .contains("a load balancer of its own");
            }
        } finally {
            node.deregister(shared);
            await().atMost(LIMIT)
                    .until(() -> shop.getBean(NodeLifecycle.class)
                            .catalog()
                            .all("random")
                            .isEmpty());
        }
    }

    @Test
    void aLaneInstanceStaysOutOfEureka() {
        String[] eureka = {"eureka.client.enabled=true", "eureka.client.fetch-registry=false"};

        assertThatThrownBy(() -> startInLane(SERVLET, "stock", "pr-1", Leaf.class, eureka))
                .hasStackTraceContaining(
                        "gossip.discovery.lane is set, but this application would also register through EurekaServiceRegistry");

        startInLane(
                        SERVLET,
                        "stock",
                        "pr-1",
                        Leaf.class,
                        eureka[0],
                        eureka[1],
                        "eureka.client.jersey.enabled=false",
                        "eureka.client.register-with-eureka=false")
                .close();
    }

    private ConfigurableApplicationContext start(
            WebApplicationType type, String name, Class<?> source, String... properties) {
        Stream<String> common = Stream.of(
                "gossip.discovery.instance-id=" + name,
                "gossip.discovery.security.key=" + KEY,
                "spring.task.execution.propagate-context=true",
                "spring.reactor.context-propagation=auto",
                "spring.cloud.openfeign.circuitbreaker.enabled=true",
                "resilience4j.timelimiter.configs.default.timeout-duration=60s",
                "management.endpoints.web.exposure.include=gossip");
        return applications.start(
                type, name, source, Stream.concat(common, Stream.of(properties)).toArray(String[]::new));
    }

    private ConfigurableApplicationContext startInLane(
            WebApplicationType type, String name, String lane, Class<?> source, String... properties) {
        Stream<String> inLane =
                Stream.of("gossip.discovery.lane=" + lane, "gossip.discovery.instance-id=" + name + "@" + lane);
        var context = start(
                type, name, source, Stream.concat(inLane, Stream.of(properties)).toArray(String[]::new));
        awaitLane(name, lane, all -> all.stream().anyMatch(it -> it.state() == InstanceState.UP));
        return context;
    }

    private void awaitLane(String service, String lane, Predicate<List<CatalogEntry>> condition) {
        for (var caller : callers) {
            await().atMost(LIMIT)
                    .until(() -> caller.getBean(NodeLifecycle.class).catalog().inLane(service, lane), condition);
        }
    }

    private String laneHeaderOf(String lane, String... services) {
        return sign(KEY, stock.getBean(NodeLifecycle.class).cluster(), lane, services);
    }

    private static String sign(String key, String cluster, String lane, String... services) {
        return new LaneHeaders(KeyRing.parse(List.of(key), cluster), false)
                .create(lane, List.of(services))
                .orElseThrow()
                .header();
    }

    static HttpResponse<String> get(ConfigurableApplicationContext application, String path, String... laneHeaders)
            throws Exception {
        return get(Applications.port(application), path, laneHeaders);
    }

    private static HttpResponse<String> get(String port, String path, String... laneHeaders) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(LIMIT);
        Stream.of(laneHeaders).forEach(it -> request.header("Gossip-Lane", it));
        return CLIENT.send(request.build(), BodyHandlers.ofString());
    }

    private static void runTogether(List<Callable<Void>> requests) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(16);
        try {
            for (Future<Void> it : threads.invokeAll(requests)) {
                it.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }
}
