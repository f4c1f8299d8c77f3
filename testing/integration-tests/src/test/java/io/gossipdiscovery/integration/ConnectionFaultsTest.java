package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Callers.SERVICE;
import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.integration.Callers.Caller;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.ServiceBalancers;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;

/** What each client and gateway does if a connection fails, is redirected, or must use TLS. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("integration")
class ConnectionFaultsTest {
    private static final String HOST = "127.0.0.1";
    private static final String WEBFLUX_GATEWAY = "WebFlux gateway";
    private static final String UNKNOWN_HOST = "unknown.invalid";

    private final List<Backend> backends = new ArrayList<>();
    private final Map<Fault, Setup> setups = new EnumMap<>(Fault.class);
    private Callers once;
    private Callers retrying;

    /** What is wrong with the first of two instances. */
    enum Fault {
        REFUSES,
        HAS_AN_UNKNOWN_HOST,
        HAS_A_CERTIFICATE_FOR_ANOTHER_NAME,
        HAS_AN_UNTRUSTED_CERTIFICATE,
        REDIRECTS_TO_A_REFUSING_PORT,
        REDIRECTS_TO_AN_UNKNOWN_HOST,
        REDIRECTS_TO_A_BAD_CERTIFICATE,
        HAS_TLS_AND_REDIRECTS_TO_A_BAD_CERTIFICATE;

        boolean isRedirect() {
            return name().contains("REDIRECTS");
        }
    }

    record Setup(Instance faulty, Instance other, Backend first) {}

    @BeforeAll
    void start() {
        // Of two calls, one must go to the faulty instance, also after it has failed many times.
        String inTurn = "gossip.discovery.load-balancer.choice=round-robin";
        once = new Callers(Applications.LOAD_BALANCER, inTurn);
        retrying = new Callers(Applications.LOAD_BALANCER, inTurn, "spring.cloud.loadbalancer.retry.enabled=true");
    }

    @AfterAll
    void close() throws IOException {
        for (Backend backend : backends) {
            backend.close();
        }
        Stream.of(once, retrying).forEach(Callers::close);
    }

    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("failedConnections")
    void oneCallFailsAndTheInstanceIsEjected(String client, Fault fault) throws IOException {
        Caller caller = once.byName.get(client);
        Setup setup = setUp(caller, fault);

        assertThat(Stream.generate(() -> caller.succeeds("http", "GET", "")).limit(4))
                .containsOnlyOnce(false);
        until(() -> balancer(caller).engine().isEjected(new GossipServiceInstance(setup.faulty)));
    }

    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("redirects")
    @Tag("boot3-release")
    void oneFailedRedirectIsNotReportedAsAnEjection(String client, Fault fault) throws IOException {
        Caller caller = once.byName.get(client);
        for (String method : List.of("POST", "GET")) {
            Setup setup = setUp(caller, fault);

            caller.succeeds("http", method, "");
            caller.succeeds("http", method, "");

            assertThat(setup.first.arrivals).isNotEmpty();
            assertThat(balancer(caller).snapshot(System.nanoTime()).ejections())
                    .as(method)
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({", false", "http, true", "HTTP, true", "ws, false", "ws, true", "wss, true"})
    void aCallThatAsksForTlsNeverGoesOutWithoutIt(String scheme, boolean isSecure) throws IOException {
        Backend plain = add(Backend.plain());
        Backend secure = add(Backend.with(Certificate.GOOD));
        Instance good = instance(1, secure).withSecure(true);
        Instance refusing =
                Instance.of(SERVICE, "1", HOST, secure.refusingPort()).withSecure(true);
        Instance withoutTls = instance(2, plain)
                .withSecure(isSecure)
                .withMetadata(scheme == null ? Map.of() : Map.of("scheme", scheme));
        for (Instance other : List.of(refusing, good)) {
            for (String client : clientsThatCanAskForTls().toList()) {
                for (Callers callers : List.of(once, retrying)) {
                    Caller caller = callers.byName.get(client);
                    register(caller, other, withoutTls);
                    secure.arrivals.clear();

                    caller.succeeds("https", "GET", "");
                    caller.succeeds("https", "GET", "");

                    assertThat(plain.arrivals).as(client).isEmpty();
                    assertThat(secure.arrivals.isEmpty()).as(client).isEqualTo(other == refusing);
                }
            }
        }
    }

    @Test
    void aWebSocketRouteThatAsksForTlsUsesIt() throws IOException {
        Caller gateway = once.byName.get(WEBFLUX_GATEWAY);
        Backend plain = add(Backend.plain());
        register(gateway, instance(1, plain), instance(2, plain));
        URI url = URI.create("ws://" + HOST + ":" + Applications.port(gateway.application()) + "/wss");

        HttpClient.newHttpClient().newWebSocketBuilder().buildAsync(url, new WebSocket.Listener() {});

        until(() -> plain.handshakes.get() > 0 || !plain.arrivals.isEmpty());
        assertThat(plain.arrivals).isEmpty();
    }

    Stream<String> clients() {
        return once.byName.keySet().stream();
    }

    /** A route of the WebMVC gateway has no scheme. */
    Stream<String> clientsThatCanAskForTls() {
        return clients().filter(client -> !client.startsWith("WebMVC"));
    }

    Stream<Arguments> failedConnections() {
        return with(fault -> !fault.isRedirect());
    }

    Stream<Arguments> redirects() {
        return with(Fault::isRedirect);
    }

    /**
     * Keeps the cases of a fault together, because a node limits how often its instances change.
     */
    private Stream<Arguments> with(Predicate<Fault> faults) {
        return Stream.of(Fault.values())
                .filter(faults)
                .flatMap(fault -> clients().map(client -> arguments(client, fault)));
    }

    private Setup setUp(Caller caller, Fault fault) throws IOException {
        if (!setups.containsKey(fault)) {
            setups.put(fault, create(fault));
        }
        Setup setup = setups.get(fault);
        setup.first.arrivals.clear();
        register(caller, setup.faulty, setup.other);
        return setup;
    }

    private Setup create(Fault fault) throws IOException {
        Certificate certificate = switch (fault) {
            case HAS_A_CERTIFICATE_FOR_ANOTHER_NAME -> Certificate.OTHER_NAME;
            case HAS_AN_UNTRUSTED_CERTIFICATE -> Certificate.UNTRUSTED;
            case HAS_TLS_AND_REDIRECTS_TO_A_BAD_CERTIFICATE -> Certificate.GOOD;
            default -> null;
        };
        boolean isSecure = certificate != null;
        Backend first = add(isSecure ? Backend.with(certificate) : Backend.plain());
        Backend healthy = add(isSecure ? Backend.with(Certificate.GOOD) : Backend.plain());
        Instance faulty = instance(1, first).withSecure(isSecure);
        switch (fault) {
            case REFUSES -> faulty = Instance.of(SERVICE, "1", HOST, first.refusingPort());
            case HAS_AN_UNKNOWN_HOST -> faulty = Instance.of(SERVICE, "1", UNKNOWN_HOST, first.port());
            case REDIRECTS_TO_A_REFUSING_PORT -> first.redirectTo("http://" + HOST + ":" + first.refusingPort() + "/");
            case REDIRECTS_TO_AN_UNKNOWN_HOST -> first.redirectTo("http://" + UNKNOWN_HOST + "/");
            case REDIRECTS_TO_A_BAD_CERTIFICATE, HAS_TLS_AND_REDIRECTS_TO_A_BAD_CERTIFICATE ->
                first.redirectTo("https://"
                        + HOST
                        + ":"
                        + add(Backend.with(Certificate.UNTRUSTED)).port()
                        + "/");
            default -> {}
        }
        return new Setup(faulty, instance(2, healthy).withSecure(isSecure), first);
    }

    /** Replaces the two instances of the service, and waits until the caller may choose both. */
    private static void register(Caller caller, Instance... instances) {
        GossipDiscovery node = caller.application().getBean(GossipNode.class).discovery();
        caller.forgetEarlierCalls();
        Stream.of(instances).forEach(node::register);
        until(() -> node.catalog().all(SERVICE).stream()
                        .map(CatalogEntry::instance)
                        .toList()
                        .containsAll(List.of(instances))
                && callable(caller) == 2);
    }

    /** Returns how many instances the load balancer may choose. */
    private static int callable(Caller caller) {
        return caller.application()
                .getBean(LoadBalancerClientFactory.class)
                .getInstance(SERVICE, ServiceInstanceListSupplier.class)
                .get()
                .blockFirst(LIMIT)
                .size();
    }

    private static PriorityBalancer<ServiceInstance> balancer(Caller caller) {
        return caller.application()
                .getBean(ServiceBalancers.class)
                .balancer(SERVICE)
                .orElseThrow()
                .balancer();
    }

    private static Instance instance(int id, Backend backend) {
        return Instance.of(SERVICE, Integer.toString(id), HOST, backend.port());
    }

    private Backend add(Backend backend) {
        backends.add(backend);
        return backend;
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(LIMIT)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(condition);
    }
}
