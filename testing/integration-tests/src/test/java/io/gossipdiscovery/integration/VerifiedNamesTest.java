package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;
import static io.gossipdiscovery.integration.VerifiedNamesCallers.BUNDLE;
import static io.gossipdiscovery.integration.VerifiedNamesCallers.DNS_NAME;
import static io.gossipdiscovery.integration.VerifiedNamesCallers.URI_NAME;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.integration.VerifiedNamesCallers.Caller;
import io.gossipdiscovery.integration.VerifiedNamesCallers.Get;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.routing.Target;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.node.GossipNode;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;

import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleRegistry;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerExchangeFilterFunction;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.WebClientResponseException;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Tests that a call for orders reaches only a server whose certificate names orders. */
@TestInstance(Lifecycle.PER_CLASS)
class VerifiedNamesTest {
    private static final String HOST = "127.0.0.1";
    private static final String ORDERS = "orders";
    private static final String MASK = "needs-name-check";
    private static final String EXCEPT =
            "gossip.discovery.security.verify.except=Stock, reports--us";
    private static final String PLAINTEXT =
            "gossip.discovery.security.verify.allow-plaintext=orders--eu";

    private final VerifiedNamesCallers verifying = new VerifiedNamesCallers();
    private final VerifiedNamesCallers control = new VerifiedNamesCallers();
    private final List<Backend> backends = new ArrayList<>();
    private ConfigurableApplicationContext onJdk;

    @BeforeAll
    void start() {
        List<String> trust =
                List.of(
                        "spring.http.clients.ssl.bundle=shop",
                        "spring.http.client.ssl.bundle=shop",
                        "spring.http.reactiveclient.ssl.bundle=shop");
        onJdk =
                verifying.addServlet(
                        "on JDK", "jdk", with(trust, BUNDLE, URI_NAME, EXCEPT, PLAINTEXT));
        verifying.addServlet(
                "on Reactor, with a DNS name and Spring Cloud's retry",
                "reactor",
                BUNDLE,
                DNS_NAME,
                EXCEPT,
                PLAINTEXT,
                "spring.cloud.loadbalancer.retry.enabled=true");
        verifying.addReactive(BUNDLE, URI_NAME, EXCEPT, PLAINTEXT);
        control.addServlet("on JDK", "jdk", with(trust));
    }

    @AfterAll
    void close() throws IOException {
        verifying.close();
        control.close();
        for (Backend backend : backends) {
            backend.close();
        }
    }

    Stream<String> clients() {
        return verifying.byName.keySet().stream();
    }

    Stream<String> controls() {
        return control.byName.keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("clients")
    void anImpostorGetsNoRequestAndNoCallFails(String client) throws IOException {
        Caller caller = verifying.byName.get(client);
        Backend real = tls(Authority.ORDERS);
        Backend billing = tls(Authority.BILLING);
        Backend forged = tls(Authority.FORGED);
        Backend plain = plain();
        for (Backend impostor : List.of(billing, forged, plain)) {
            Instance announced = instance(ORDERS, 1, impostor);
            register(caller, announced, instance(ORDERS, 2, real));

            until(
                    () -> {
                        assertThat(caller.status(ORDERS)).isEqualTo(200);
                        return isEjected(caller, announced) || !impostor.arrivals.isEmpty();
                    });

            assertThat(impostor.arrivals).isEmpty();
        }
        assertThat(real.arrivals).allMatch(it -> it.line().startsWith("GET /orders/a%20b?c=%26 "));
        if (client.matches(".*(Rest|Web)Client.*")) {
            assertThat(real.arrivals).allMatch(it -> it.headers().contains("x-last: ran"));
        }
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aNameWithASiteNeedsTheCertificateOfItsService(String client) throws IOException {
        Caller caller = verifying.byName.get(client);
        register(caller, instance("orders--us", 1, tls(Authority.BILLING)));
        assertThat(caller.status("orders--us")).isNotEqualTo(200);
        register(caller, instance("orders--us", 1, tls(Authority.ORDERS)));
        assertThat(caller.status("orders--us")).isEqualTo(200);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void anInstanceWithoutTlsIsNotEvenTried(String client) throws IOException {
        Caller caller = verifying.byName.get(client);
        Backend real = tls(Authority.ORDERS);
        Backend plain = plain();
        register(caller, instance(ORDERS, 1, plain).withSecure(false), instance(ORDERS, 2, real));

        for (String spelling : List.of(ORDERS, ORDERS, "ORDERS", "ORDERS")) {
            assertThat(caller.status(spelling)).isEqualTo(200);
        }

        assertThat(real.arrivals).hasSize(4);
        assertThat(plain.arrivals).isEmpty();
        assertThat(plain.handshakes).hasValue(0);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aServiceSwitchesToTlsWithoutAFailedCall(String client) throws IOException {
        Caller caller = verifying.byName.get(client);
        String service = "orders--eu";
        Backend plain = plain();
        Backend real = tls(Authority.ORDERS);
        Backend impostor = tls(Authority.BILLING);
        Instance old = instance(service, 1, plain).withSecure(false);

        register(caller, old, instance(service, 2, plain).withSecure(false));
        assertThat(caller.status(service)).isEqualTo(200);

        register(caller, old, instance(service, 2, real));
        until(
                () -> {
                    assertThat(caller.status(service)).isEqualTo(200);
                    return plain.arrivals.size() > 1 && !real.arrivals.isEmpty();
                });

        register(caller, instance(service, 1, real), instance(service, 2, real));
        assertThat(caller.status(service)).isEqualTo(200);

        register(caller, instance(service, 1, impostor), instance(service, 2, impostor));
        assertThat(caller.status(service)).isNotEqualTo(200);
        assertThat(impostor.arrivals).isEmpty();
    }

    Stream<String> clientsThatTakeAUrl() {
        return clients().filter(it -> !it.contains("gateway"));
    }

    @ParameterizedTest
    @MethodSource("clientsThatTakeAUrl")
    void aServiceWithoutInstancesIsNotCalledAsAHost(String client) throws IOException {
        Backend plain = plain();

        assertThat(verifying.byName.get(client).status("localhost:" + plain.port()))
                .isNotEqualTo(200);
        assertThat(plain.arrivals).isEmpty();
    }

    @Test
    void anExceptedServiceIsCalledWithTheLibraryThatRestClientWouldChoose() throws IOException {
        Caller caller = verifying.byName.get("RestClient");
        Backend plain = plain();
        register(caller, instance("stock", 1, plain).withSecure(false));

        RestClient.create()
                .get()
                .uri("http://" + HOST + ":" + plain.port())
                .retrieve()
                .toBodilessEntity();
        assertThat(caller.status("stock")).isEqualTo(200);

        assertThat(plain.arrivals)
                .hasSize(2)
                .allMatch(it -> it.headers().toString().contains("user-agent: apache-httpclient"));
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aServiceAmongTheExceptionsIsCalledWithoutTls(String client) throws IOException {
        Caller caller = verifying.byName.get(client);
        Backend plain = plain();
        for (String service : List.of("stock", "stock--us", "reports--us")) {
            register(caller, instance(service, 1, plain).withSecure(false));

            assertThat(caller.status(service)).as(service).isEqualTo(200);
        }
        assertThat(caller.status("STOCK")).isEqualTo(200);
    }

    @ParameterizedTest
    @MethodSource("clients")
    @ExtendWith(OutputCaptureExtension.class)
    void anyOtherServiceWithoutTlsIsNotCalledAndTheLogNamesTheSetting(
            String client, CapturedOutput output) throws IOException {
        Caller caller = verifying.byName.get(client);
        Backend plain = plain();
        // Clients share applications, which warn again only after an instance has announced TLS.
        register(caller, instance("reports", 1, tls(Authority.BILLING)));
        assertThat(caller.status("reports")).isNotEqualTo(200);
        register(caller, instance("reports", 1, plain).withSecure(false));

        assertThat(caller.status("reports")).isNotEqualTo(200);
        assertThat(caller.status("reports")).isNotEqualTo(200);

        assertThat(plain.arrivals).isEmpty();
        assertThat(output)
                .containsOnlyOnce("Calls to reports find no instance")
                .contains(
                        "have no TLS",
                        "add it to gossip.discovery.security.verify.allow-plaintext");
    }

    @ParameterizedTest
    @MethodSource("clients")
    @ExtendWith(OutputCaptureExtension.class)
    void noErrorOrMetricShowsTheMaskedHost(String client, CapturedOutput output)
            throws IOException {
        Caller caller = verifying.byName.get(client);
        Backend failing = tls(Authority.ORDERS);
        failing.answerWith("500 Internal Server Error");
        Backend dying = tls(Authority.ORDERS);
        dying.dieBeforeTheAnswer();

        for (Backend backend : List.of(failing, dying, tls(Authority.BILLING))) {
            register(caller, instance(ORDERS, 1, backend), instance(ORDERS, 2, backend));
            assertThat(caller.status(ORDERS)).isNotEqualTo(200);
        }

        assertThat(output.getAll().lines().filter(line -> line.contains(MASK))).isEmpty();
        assertThat(caller.application().getBean(MeterRegistry.class).getMeters())
                .extracting(Meter::getId)
                .anyMatch(id -> HOST.equals(id.getTag("serviceInstance.host")))
                .noneMatch(id -> id.toString().contains(MASK));
    }

    @Test
    void theErrorOfAClientThatWasNotPreparedNamesTheSettingAndNotTheMaskedHost()
            throws IOException {
        Backend real = tls(Authority.BILLING);
        register(verifying.byName.get("Feign on JDK"), instance("billing", 1, real));
        Get blocking =
                VerifiedNamesCallers.balanced(
                        onJdk,
                        RestClient.builder().requestFactory(new SimpleClientHttpRequestFactory()));
        Get reactive =
                VerifiedNamesCallers.with(
                        WebClient.builder()
                                .filter(
                                        onJdk.getBean(
                                                ReactorLoadBalancerExchangeFilterFunction.class)));

        for (Get own : List.of(blocking, reactive)) {
            assertThatThrownBy(() -> own.get("billing"))
                    .hasMessageContaining("gossip.discovery.security.verify")
                    .extracting(Throwables::getStackTrace)
                    .asString()
                    .doesNotContain(MASK);
        }
        assertThat(real.arrivals).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Boot's WebClient on JDK", "WebClient"})
    void aResponseWithTheRealUrlStillHasItsBody(String client) throws IOException {
        Caller caller = verifying.byName.get(client);
        Backend real = tls(Authority.ORDERS);
        real.answerWith("404 Not Found", "no such order");
        register(caller, instance(ORDERS, 1, real), instance(ORDERS, 2, real));

        assertThatThrownBy(() -> caller.get().get(ORDERS))
                .hasMessageContaining("https://" + HOST + ":" + real.port())
                .isInstanceOfSatisfying(
                        WebClientResponseException.class,
                        it -> assertThat(it.getResponseBodyAsString()).isEqualTo("no such order"));
    }

    @ParameterizedTest
    @MethodSource("controls")
    void withoutTheSettingImpostorsGetRequests(String client) throws IOException {
        Caller caller = control.byName.get(client);
        Backend plain = plain();
        Backend billing = tls(Authority.BILLING);
        register(
                caller, instance(ORDERS, 1, plain).withSecure(false), instance(ORDERS, 2, billing));
        boolean trustsBilling = !client.startsWith("Feign"); // it has no setting for a bundle

        until(
                () -> {
                    caller.status(ORDERS);
                    return !plain.arrivals.isEmpty()
                            && (!billing.arrivals.isEmpty() || !trustsBilling);
                });
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aConnectionToBillingIsNotUsedForOrders(String client) throws IOException {
        Caller caller = verifying.byName.get(client);
        Backend billing = tls(Authority.BILLING);
        register(
                caller,
                instance("billing", 1, billing),
                instance(ORDERS, 1, billing),
                instance(ORDERS, 2, billing));

        assertThat(caller.status("billing")).isEqualTo(200);
        assertThat(caller.status(ORDERS)).isNotEqualTo(200);
        assertThat(caller.status("billing")).isEqualTo(200);

        assertThat(billing.arrivals).hasSize(2);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aRedirectIsNotFollowed(String client) throws IOException {
        Caller caller = verifying.byName.get(client);
        Backend real = tls(Authority.ORDERS);
        register(caller, instance(ORDERS, 1, real), instance(ORDERS, 2, real));
        Backend plain = plain();
        Backend secure = tls(Authority.ORDERS);

        real.redirectTo("http://" + HOST + ":" + plain.port() + "/");
        assertThat(caller.status(ORDERS)).isEqualTo(303);
        real.redirectTo("https://" + HOST + ":" + secure.port() + "/");
        assertThat(caller.status(ORDERS)).isEqualTo(303);

        assertThat(plain.arrivals).isEmpty();
        assertThat(secure.arrivals).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Boot's RestClient on JDK", "Feign on JDK", "WebClient", "WebFlux gateway"})
    void aReloadedBundleAlsoEndsTheUseOfOpenConnections(String client) throws IOException {
        Caller caller = verifying.byName.get(client);
        SslBundleRegistry bundles = caller.application().getBean(SslBundleRegistry.class);
        Backend before = tls(Authority.ORDERS);
        Backend after = tls(Authority.FORGED);
        register(caller, instance(ORDERS, 1, before), instance(ORDERS, 2, before));
        assertThat(caller.status(ORDERS)).isEqualTo(200);
        try {
            bundles.updateBundle("shop", Authority.BILLING_THAT_TRUSTS_ONLY_FORGED);

            assertThat(caller.status(ORDERS)).isNotEqualTo(200);
            register(caller, instance(ORDERS, 1, after), instance(ORDERS, 2, after));
            assertThat(caller.status(ORDERS)).isEqualTo(200);
        } finally {
            bundles.updateBundle("shop", Authority.BILLING);
        }
        assertThat(before.arrivals).hasSize(1);
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aClientThatWasNotPreparedReachesNobody(CapturedOutput output) throws IOException {
        Backend billing = tls(Authority.BILLING);
        Caller caller = verifying.byName.get("Boot's RestClient on JDK");
        register(caller, instance(ORDERS, 1, billing), instance(ORDERS, 2, billing));
        HttpClient trusting =
                HttpClient.newBuilder().sslContext(Authority.BILLING.createSslContext()).build();
        Get own =
                VerifiedNamesCallers.balanced(
                        onJdk,
                        RestClient.builder()
                                .requestFactory(new JdkClientHttpRequestFactory(trusting)));

        assertThatThrownBy(() -> own.get(ORDERS)).hasStackTraceContaining("UnresolvedAddress");

        assertThat(output).contains("A call to orders was not sent, because its client cannot");
        assertThat(billing.arrivals).isEmpty();
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aWebSocketReachesNobodyAndTheLogSaysWhy(CapturedOutput output) throws IOException {
        Backend real = tls(Authority.ORDERS);
        Caller gateway = verifying.byName.get("WebFlux gateway");
        register(gateway, instance(ORDERS, 1, real), instance(ORDERS, 2, real));
        URI url =
                URI.create(
                        "ws://"
                                + HOST
                                + ":"
                                + Applications.port(gateway.application())
                                + "/orders/chat");
        CompletableFuture<Object> closed = new CompletableFuture<>();
        WebSocket.Listener listener =
                new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
                        closed.complete(status);
                        return null;
                    }

                    @Override
                    public void onError(WebSocket socket, Throwable error) {
                        closed.complete(error);
                    }
                };

        HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(url, listener)
                .exceptionally(
                        error -> {
                            closed.complete(error);
                            return null;
                        });

        until(closed::isDone);
        assertThat(output).contains("A WebSocket to orders is not opened");
        assertThat(real.arrivals).isEmpty();
    }

    @Test
    void theTimeoutOfACustomizerApplies() throws IOException {
        Backend real = tls(Authority.ORDERS);
        real.neverAnswer();
        Caller caller = verifying.byName.get("Boot's RestClient on JDK");
        register(caller, instance(ORDERS, 1, real), instance(ORDERS, 2, real));
        ClientHttpRequestFactoryBuilder<?> factories =
                onJdk.getBean(ClientHttpRequestFactoryBuilder.class);
        ClientHttpRequestFactory factory =
                factories
                        .withCustomizer(
                                it -> ((JdkClientHttpRequestFactory) it).setReadTimeout(200))
                        .build();
        Get get =
                VerifiedNamesCallers.balanced(onJdk, RestClient.builder().requestFactory(factory));

        await().atMost(LIMIT)
                .until(
                        () ->
                                new Caller(onJdk, get).status(ORDERS) == 0
                                        && !real.arrivals.isEmpty());
    }

    @Test
    void otherCallsStillCheckTheHost() throws IOException {
        Backend withAddress = tls(Authority.BILLING);
        Backend withoutAddress = tls(Authority.ORDERS);
        RestClient blocking = onJdk.getBean(RestClient.Builder.class).build();
        WebClient reactive = onJdk.getBean(WebClient.Builder.class).build();
        List<Consumer<String>> clients =
                List.of(
                        url -> blocking.get().uri(url).retrieve().toBodilessEntity(),
                        url -> reactive.get().uri(url).retrieve().toBodilessEntity().block(LIMIT));

        for (Consumer<String> client : clients) {
            client.accept("https://" + HOST + ":" + withAddress.port());
            assertThatThrownBy(() -> client.accept("https://" + HOST + ":" + withoutAddress.port()))
                    .hasStackTraceContaining("No subject alternative names matching IP address");
        }
    }

    /** Replaces the instances that have the same ids. */
    private static void register(Caller caller, Instance... instances) {
        GossipNode node = caller.application().getBean(GossipNode.class);
        Stream.of(instances).forEach(node.discovery()::register);
        until(() -> Stream.of(instances).allMatch(it -> entries(caller, it).findAny().isPresent()));
    }

    private static Stream<CatalogEntry> entries(Caller caller, Instance instance) {
        return caller
                .application()
                .getBean(GossipNode.class)
                .catalog()
                .all(instance.service())
                .stream()
                .filter(entry -> entry.instance().equals(instance));
    }

    private static boolean isEjected(Caller caller, Instance instance) {
        return caller.application()
                .getBean(ApplicationRouting.class)
                .caller(instance.service())
                .flatMap(it -> it.caller().ejection(Target.of(instance), System.nanoTime()))
                .isPresent();
    }

    private static Instance instance(String service, int id, Backend backend) {
        return Instance.of(service, service + id, HOST, backend.port()).withSecure(true);
    }

    private Backend tls(SslBundle bundle) throws IOException {
        backends.add(Backend.withMutualTls(bundle));
        return backends.get(backends.size() - 1);
    }

    private Backend plain() throws IOException {
        backends.add(Backend.plain());
        return backends.get(backends.size() - 1);
    }

    private static String[] with(List<String> properties, String... more) {
        return Stream.concat(properties.stream(), Stream.of(more)).toArray(String[]::new);
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(LIMIT)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .until(condition);
    }
}
