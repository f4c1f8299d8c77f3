package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Callers.SERVICE;
import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.integration.Callers.Caller;
import io.gossipdiscovery.model.Instance;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientSpecification;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;

/**
 * The retry obeys the application, with every client and both gateways. Each request is meant for
 * v1, of which one instance fails, while other users ask for v2.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
class RetryRoutingTest {
    private static final String ROUND_ROBIN = "gossip.discovery.load-balancer.choice=round-robin";

    private Callers usual;
    private Callers withOwnFilters;
    private Callers withoutRetries;
    private Backend faulty;
    private Backend sibling;
    private Backend other;

    enum Failure {
        REFUSED,
        BROKEN
    }

    /** Where the retry may go. */
    enum Reach {
        ANY_INSTANCE,
        SAME_VERSION,
        NOWHERE
    }

    enum Rule {
        NONE(Reach.ANY_INSTANCE),
        SPRINGS_SUPPLIERS(Reach.ANY_INSTANCE, RoutingRules.SpringsSuppliers.class),
        SPRINGS_BALANCER(Reach.ANY_INSTANCE, RoutingRules.SpringsBalancer.class),
        OWN_SUPPLIER(Reach.SAME_VERSION, RoutingRules.OwnSupplier.class),
        OWN_SUPPLIER_BEHIND_SPRINGS(Reach.SAME_VERSION, RoutingRules.OwnSupplierBehindSprings.class),
        ASYNCHRONOUS_SUBCLASS(Reach.SAME_VERSION, RoutingRules.AsynchronousSubclass.class),
        OWN_DISCOVERY_CLIENT(Reach.SAME_VERSION, RoutingRules.OwnDiscoveryClient.class),
        OWN_SUPPLIER_FOR_SPRINGS_BALANCER(Reach.NOWHERE, RoutingRules.SpringsBalancerWithPrivateSupplier.class),
        OWN_BALANCER(Reach.NOWHERE, RoutingRules.OwnBalancer.class),
        OWN_FILTERS(Reach.NOWHERE);

        final Reach reach;
        final Class<?>[] configuration;

        Rule(Reach reach, Class<?>... parts) {
            this.reach = reach;
            configuration = Stream.concat(Stream.of(parts), Stream.of(RoutingRules.NextRequest.class))
                    .toArray(Class<?>[]::new);
        }
    }

    @BeforeAll
    void start() throws IOException {
        usual = new Callers(ROUND_ROBIN);
        withOwnFilters = new Callers(ROUND_ROBIN, "spring.main.sources=" + RoutingRules.OwnFilters.class.getName());
        withoutRetries = new Callers(
                ROUND_ROBIN,
                "spring.cloud.loadbalancer.retry.enabled=false",
                "gossip.discovery.load-balancer.retry",
                "logging.level.io.gossipdiscovery.spring.internal.loadbalancer=info");
        faulty = Backend.plain();
        faulty.hangUpAfter("");
        sibling = Backend.plain();
        other = Backend.plain();
    }

    @AfterAll
    void close() throws IOException {
        Stream.of(usual, withOwnFilters, withoutRetries).forEach(Callers::close);
        for (Backend backend : List.of(faulty, sibling, other)) {
            backend.close();
        }
    }

    /**
     * Keeps the cases with the same instances together, because a node limits how often they
     * change.
     */
    List<Arguments> cases() {
        List<Arguments> cases = new ArrayList<>();
        for (Failure failure : Failure.values()) {
            for (boolean hasSibling : List.of(true, false)) {
                Stream.of(Rule.values()).forEach(it -> cases.add(arguments(it, failure, hasSibling)));
            }
        }
        return cases;
    }

    @ParameterizedTest(name = "{0}, {1}, v1 has a healthy instance: {2}")
    @MethodSource("cases")
    void noCallReachesAnInstanceThatItsRuleForbids(Rule rule, Failure failure, boolean hasSibling) {
        Callers callers = rule == Rule.OWN_FILTERS ? withOwnFilters : usual;
        setUp(
                callers,
                rule,
                faulty(failure),
                instance("sibling", sibling.port(), hasSibling ? "v1" : "v2"),
                instance("other", other.port(), "v2"));
        boolean survives = rule.reach == Reach.ANY_INSTANCE || rule.reach == Reach.SAME_VERSION && hasSibling;

        callers.byName.forEach((client, caller) -> {
            boolean succeeds = callFaulty(caller, "GET");
            assertOnlyAllowedArrivals(client, rule, hasSibling);
            assertThat(succeeds).as("GET of " + client).isEqualTo(survives);

            if (!hasSibling) {
                callFaulty(caller, "POST");
                assertOnlyAllowedArrivals(client, rule, false);
                assertThat(Stream.of(faulty, sibling, other).flatMap(it -> it.arrivals.stream()))
                        .as("POST of " + client)
                        .hasSizeLessThan(2);
            }
        });
    }

    private void assertOnlyAllowedArrivals(String client, Rule rule, boolean hasSibling) {
        if (rule.reach != Reach.ANY_INSTANCE) {
            assertThat(hasSibling ? List.of(other) : List.of(sibling, other))
                    .as("requests of %s at v2", client)
                    .flatMap(it -> it.arrivals)
                    .isEmpty();
        }
    }

    @Test
    void theLogSaysThatAnOwnBalancerPreventsTheRetry(CapturedOutput log) {
        setUp(usual, Rule.OWN_BALANCER, faulty(Failure.BROKEN));

        callFaulty(usual.byName.get("RestTemplate"), "GET");

        await().atMost(LIMIT).until(() -> log.getOut().contains("The built-in retry is off for " + SERVICE));
    }

    @Test
    void aGatewayCallsItsOnlyInstanceAgainIfTheIdleConnectionIsDead() throws IOException {
        try (Backend only = Backend.plain()) {
            setUp(usual, Rule.NONE, instance("only", only.port(), "v1"));

            usual.byName.forEach((client, caller) -> {
                if (client.contains("gateway")) {
                    assertThat(caller.succeeds("http", "GET", "")).as(client).isTrue();
                    only.hangUpOnce();
                    assertThat(caller.succeeds("http", "GET", "")).as(client).isTrue();
                }
            });
        }
    }

    @Test
    void switchingOffSpringsRetryAlsoSwitchesOffTheBuiltInOne(CapturedOutput log) {
        for (Failure failure : Failure.values()) {
            setUp(withoutRetries, Rule.NONE, faulty(failure), instance("sibling", sibling.port(), "v1"));

            withoutRetries.byName.forEach((client, caller) ->
                    assertThat(callFaulty(caller, "GET")).as(client).isFalse());
        }
        assertThat(log.getOut().lines())
                .filteredOn(it -> it.contains("The built-in retry is off for all services"))
                .hasSameSizeAs(withoutRetries.nodes());
    }

    /**
     * Calls until a first attempt goes to the faulty instance, and returns whether that call
     * succeeds.
     */
    private boolean callFaulty(Caller caller, String method) {
        caller.forgetEarlierCalls();
        for (int i = 0; i < 100; i++) {
            Stream.of(faulty, sibling, other).forEach(it -> it.arrivals.clear());
            RoutingRules.attempts.clear();
            RoutingRules.wanted = "v1";
            boolean succeeds = caller.succeeds("http", method, method.equals("POST") ? "order" : "");
            if (List.of(faulty.port(), faulty.refusingPort()).contains(RoutingRules.attempts.get(0))) {
                return succeeds;
            }
        }
        throw new AssertionError("No call went to the faulty instance");
    }

    private static void setUp(Callers callers, Rule rule, Instance... instances) {
        for (GossipDiscovery node : callers.nodes()) {
            node.replace(
                    node.catalog().all(SERVICE).stream()
                            .map(it -> it.instance().key())
                            .toList(),
                    List.of(instances));
        }
        for (Caller caller : callers.byName.values()) {
            var loadBalancers = caller.application().getBean(LoadBalancerClientFactory.class);
            loadBalancers.destroy();
            loadBalancers.setConfigurations(List.of(new LoadBalancerClientSpecification(SERVICE, rule.configuration)));
        }
    }

    private Instance faulty(Failure failure) {
        return instance("faulty", failure == Failure.REFUSED ? faulty.refusingPort() : faulty.port(), "v1");
    }

    private static Instance instance(String id, int port, String group) {
        return Instance.of(SERVICE, id, "127.0.0.1", port).withMetadata(Map.of("group", group));
    }
}
