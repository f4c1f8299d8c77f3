package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Callers.SERVICE;
import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.integration.Backend.Arrival;
import io.gossipdiscovery.integration.Callers.Caller;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerProperties.StickySession;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;

/**
 * What instances receive from each client and gateway if one of them fails. The control is the same
 * application without the retry.
 *
 * <p>Each client meets each fault with a POST and with one further kind of request. {@link
 * ExhaustiveRetryTest} tries all of them.
 */
@TestInstance(Lifecycle.PER_CLASS)
class RetryTest {
    private static final String HOST = "127.0.0.1";
    private static final String WEBFLUX_GATEWAY = "WebFlux gateway";
    private static final String UNKNOWN_HOST = "unknown.invalid";

    /** Larger than the buffers of the servers. */
    private static final String BODY = "0123456789".repeat(5000);

    private static final List<Request> FURTHER_REQUESTS = List.of(
            new Request("POST", BODY),
            new Request("PUT", ""),
            new Request("PUT", BODY),
            new Request("DELETE", ""),
            new Request("DELETE", BODY),
            new Request("GET", ""),
            new Request("GET", BODY));

    private final List<Backend> backends = new ArrayList<>();
    private final Map<Fault, Setup> setups = new EnumMap<>(Fault.class);
    private Callers resending;
    private Callers control;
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
        HAS_TLS_AND_REDIRECTS_TO_A_BAD_CERTIFICATE,
        DIES_BEFORE_ITS_ANSWER;

        boolean isRedirect() {
            return name().contains("REDIRECTS");
        }

        boolean preventsConnections() {
            return !isRedirect() && this != DIES_BEFORE_ITS_ANSWER;
        }
    }

    record Request(String method, String body) {}

    record Setup(Instance faulty, Instance other, Backend first, Backend healthy) {
        List<Arrival> takeArrivals() {
            List<Arrival> all = new ArrayList<>(first.arrivals);
            all.addAll(healthy.arrivals);
            first.arrivals.clear();
            healthy.arrivals.clear();
            return all;
        }
    }

    @BeforeAll
    void start() {
        String noRetry = "gossip.discovery.load-balancer.retry=false";
        // Of two calls, one must go to the faulty instance, also after it has failed many times.
        String inTurn = "gossip.discovery.load-balancer.choice=round-robin";
        resending = new Callers(inTurn);
        control = new Callers(inTurn, noRetry);
        retrying = new Callers(inTurn, "spring.cloud.loadbalancer.retry.enabled=true");
    }

    @AfterAll
    void close() throws IOException {
        for (Backend backend : backends) {
            backend.close();
        }
        Stream.of(resending, control, retrying).forEach(Callers::close);
    }

    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("allFaults")
    void nothingRunsMoreOftenOrArrivesOtherwise(String client, Fault fault) throws IOException {
        assertSameArrivals(client, fault, "POST", "");
        for (Request request : select(FURTHER_REQUESTS, client, fault)) {
            assertSameArrivals(client, fault, request.method, request.body);
        }
    }

    private void assertSameArrivals(String client, Fault fault, String method, String body) throws IOException {
        String request = method + " with " + body.length() + " bytes";
        List<List<Arrival>> without = callBoth(control, client, fault, method, body);
        if (without.stream().allMatch(List::isEmpty)) {
            // The JDK's client sometimes fails on its own while it starts to stream a body.
            without = callBoth(control, client, fault, method, body);
        }
        List<List<Arrival>> with = callBoth(resending, client, fault, method, body);

        int most = without.stream().mapToInt(List::size).max().orElseThrow();
        List<Arrival> firstAttempts = without.stream().flatMap(List::stream).toList();
        for (List<Arrival> ofOneCall : with) {
            assertThat(ofOneCall.stream().allMatch(firstAttempts::contains))
                    .as("%s arrives as %s, not as %s", request, brief(ofOneCall), brief(firstAttempts))
                    .isTrue();
            assertThat(ofOneCall.stream()
                            .filter(it -> !it.line().startsWith("GET "))
                            .count())
                    .as("runs of " + request)
                    .isLessThanOrEqualTo(most);
        }
    }

    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("failedConnections")
    void noSafeRequestFailsAndTheInstanceIsEjected(String client, Fault fault) throws IOException {
        Caller caller = resending.byName.get(client);
        for (String method : select(List.of("GET", "HEAD", "OPTIONS"), client, fault)) {
            Setup setup = setUp(caller, fault);

            for (int i = 0; i < 4; i++) {
                assertThat(caller.succeeds("http", method, "")).as(method).isTrue();
            }

            assertThat(setup.healthy.arrivals).hasSize(4);
            until(() -> isEjected(caller, setup.faulty));
        }
    }

    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("redirects")
    void aRedirectEjectsNobody(String client, Fault fault) throws IOException {
        Caller caller = resending.byName.get(client);
        for (String method : select(List.of("POST", "GET"), client, fault)) {
            Setup setup = setUp(caller, fault);

            caller.succeeds("http", method, "");
            caller.succeeds("http", method, "");

            assertThat(setup.first.arrivals).isNotEmpty();
            until(() -> isEjected(caller, setup.faulty) || callable(caller) == 2);
            assertThat(isEjected(caller, setup.faulty)).as(method).isFalse();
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
                for (Callers callers : List.of(control, resending, retrying)) {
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
        Caller gateway = resending.byName.get(WEBFLUX_GATEWAY);
        Backend plain = add(Backend.plain());
        register(gateway, instance(1, plain), instance(2, plain));
        URI url = URI.create("ws://" + HOST + ":" + Applications.port(gateway.application()) + "/wss");

        HttpClient.newHttpClient().newWebSocketBuilder().buildAsync(url, new WebSocket.Listener() {});

        until(() -> plain.handshakes.get() > 0 || !plain.arrivals.isEmpty());
        assertThat(plain.arrivals).isEmpty();
    }

    @Test
    void theWebFluxGatewayMovesAnUnsentPostWithItsBodyAndItsStickyCookie() throws IOException {
        Caller gateway = resending.byName.get(WEBFLUX_GATEWAY);
        Setup setup = setUp(gateway, Fault.REFUSES);
        StickySession sticky = gateway.application()
                .getBean(LoadBalancerClientFactory.class)
                .getProperties(SERVICE)
                .getStickySession();
        sticky.setAddServiceInstanceCookie(true);
        try {
            assertThat(gateway.succeeds("http", "POST", BODY)).isTrue();
            assertThat(gateway.succeeds("http", "POST", BODY)).isTrue();
        } finally {
            sticky.setAddServiceInstanceCookie(false);
        }

        assertThat(setup.healthy.arrivals)
                .hasSize(2)
                .allMatch(it -> it.body().equals(BODY))
                .allMatch(it -> it.headers().contains("cookie: sc-lb-instance-id=2"));
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aGetWhoseConnectionBreaksGoesToAnotherInstance(String client) throws IOException {
        Caller caller = resending.byName.get(client);
        Backend broken = hangingUpAfter("");
        Backend healthy = add(Backend.plain());
        register(caller, instance(1, broken), instance(2, healthy));

        assertThat(caller.succeeds("http", "GET", "")).isTrue();
        assertThat(caller.succeeds("http", "GET", "")).isTrue();

        assertThat(broken.arrivals).isNotEmpty();
        assertThat(healthy.arrivals).hasSize(2);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aGetIsNotRepeatedAfterAPartOfItsResponse(String client) throws IOException {
        Caller caller = resending.byName.get(client);
        String part = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nfffff\r\n" + BODY;

        assertThat(runsIfBothHangUp(caller, "http", "GET", "", part)).isOne();
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aPostWhoseConnectionBreaksRunsOnce(String client) throws IOException {
        assertThat(runsIfBothHangUp(resending.byName.get(client), "http", "POST", "order", ""))
                .isOne();
    }

    /** The guide warns of the case in which it does. */
    @ParameterizedTest
    @CsvSource({
        "RestClient on Apache, http, false",
        "RestTemplate, http, false",
        "Feign on Apache, http, false",
        "WebClient on Reactor, http, true",
        "WebFlux gateway, retry, false",
        "WebMVC gateway on Reactor, retry, false"
    })
    void springsRetryMayRepeatAPost(String client, String route, boolean repeats) throws IOException {
        int runs = runsIfBothHangUp(retrying.byName.get(client), route, "POST", "", "");

        assertThat(runs).isPositive();
        assertThat(runs > 1).as("%d runs", runs).isEqualTo(repeats);
    }

    @ParameterizedTest
    @CsvSource({"RestClient on Reactor", "WebClient on Reactor"})
    void springsRetryReplacesTheBuiltInOne(String client) throws IOException {
        assertThat(runsIfBothHangUp(retrying.byName.get(client), "http", "GET", "", ""))
                .isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({WEBFLUX_GATEWAY, "WebMVC gateway on Reactor"})
    void theRequestsOfARetryFilterAreNotMultiplied(String client) throws IOException {
        assertThat(runsIfBothHangUp(resending.byName.get(client), "retry", "GET", "", ""))
                .isEqualTo(runsIfBothHangUp(control.byName.get(client), "retry", "GET", "", ""));
    }

    /** Returns how often one call arrives at two instances that hang up after the given text. */
    private int runsIfBothHangUp(Caller caller, String route, String method, String body, String text)
            throws IOException {
        Backend first = hangingUpAfter(text);
        Backend second = hangingUpAfter(text);
        register(caller, instance(1, first), instance(2, second));
        caller.succeeds(route, method, body);
        return first.arrivals.size() + second.arrivals.size();
    }

    private Backend hangingUpAfter(String text) throws IOException {
        Backend backend = add(Backend.plain());
        backend.hangUpAfter(text);
        return backend;
    }

    /**
     * Returns one of the variants, in such a way that each client and each fault meet all of them.
     */
    <T> List<T> select(List<T> variants, String client, Fault fault) {
        int position = clients().toList().indexOf(client) + fault.ordinal();
        return List.of(variants.get(position % variants.size()));
    }

    Stream<String> clients() {
        return resending.byName.keySet().stream();
    }

    /** A route of the WebMVC gateway has no scheme. */
    Stream<String> clientsThatCanAskForTls() {
        return clients().filter(client -> !client.startsWith("WebMVC"));
    }

    Stream<Arguments> allFaults() {
        return with(fault -> true);
    }

    Stream<Arguments> failedConnections() {
        return with(Fault::preventsConnections);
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

    /** Makes two calls, so that each instance is chosen. Returns what has arrived for each call. */
    private List<List<Arrival>> callBoth(Callers callers, String client, Fault fault, String method, String body)
            throws IOException {
        Caller caller = callers.byName.get(client);
        Setup setup = setUp(caller, fault);
        List<List<Arrival>> calls = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            caller.takeFilterRuns();
            caller.succeeds("http", method, body);
            calls.add(setup.takeArrivals());
            assertThat(caller.takeFilterRuns()).as("runs of filters").isEqualTo(client.contains("gateway") ? 2 : 0);
        }
        return calls;
    }

    private Setup setUp(Caller caller, Fault fault) throws IOException {
        if (!setups.containsKey(fault)) {
            setups.put(fault, create(fault));
        }
        Setup setup = setups.get(fault);
        setup.first.restart();
        setup.takeArrivals();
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
            case DIES_BEFORE_ITS_ANSWER -> first.dieBeforeTheAnswer();
            default -> {}
        }
        return new Setup(faulty, instance(2, healthy).withSecure(isSecure), first, healthy);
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
                .getInstance(SERVICE, DiscoveryClient.class)
                .getInstances(SERVICE)
                .size();
    }

    private static boolean isEjected(Caller caller, Instance instance) {
        return caller.application()
                .getBean(ApplicationRouting.class)
                .balancer(SERVICE)
                .map(it -> it.balancer().snapshot(System.nanoTime()).ejections())
                .filter(it -> it.containsKey(Target.of(instance)))
                .isPresent();
    }

    private static Instance instance(int id, Backend backend) {
        return Instance.of(SERVICE, Integer.toString(id), HOST, backend.port());
    }

    private Backend add(Backend backend) {
        backends.add(backend);
        return backend;
    }

    private static List<String> brief(List<Arrival> arrivals) {
        return arrivals.stream()
                .map(it -> it.line() + it.headers() + it.body().length())
                .toList();
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(LIMIT)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(condition);
    }
}
