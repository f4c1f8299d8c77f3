package io.gossipdiscovery.spring.internal.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.report.answers.PrometheusTargets;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink;
import io.gossipdiscovery.spring.Applications;
import io.gossipdiscovery.spring.discovery.SingleNode;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;

/** Real calls to a service that also runs in the site us. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class OtherSitesTest {
    private final Applications applications = new Applications(Applications.LOAD_BALANCER);
    private final List<Provider> providers = new ArrayList<>();
    private ConfigurableApplicationContext context;
    private NodeLifecycle node;
    private Provider far;

    @BeforeAll
    void start() {
        context = applications.start(
                "caller", new Class<?>[] {Clients.class}, "gossip.discovery.load-balancer.ejection-time=1m");
        node = context.getBean(NodeLifecycle.class);
        far = new Provider("any", "far", "test-" + UUID.randomUUID(), "");
        providers.add(far);
        node.discovery()
                .externalInstances()
                .announce(new SiteLink("eu", "us", 0, SiteLink.State.LINKED, Instant.EPOCH, Duration.ZERO, ""));
    }

    @AfterAll
    void close() {
        providers.forEach(Provider::close);
        applications.close();
    }

    @ParameterizedTest
    @EnumSource
    void callsFailOverWhenTheLocalInstanceIsKilledAndFailBackToItsReplacement(Caller caller) {
        Function<String, String> client = caller.in(context);
        String service = "orders" + caller.ordinal();
        String url = "http://" + service;
        importAs(service, far.instance);
        Provider near = provide(service, "near");
        assertThat(Stream.of("/", "--eu/", "--us/").map(it -> client.apply(url + it)))
                .containsExactly("near", "near", "far");

        near.stopServing(); // the catalog still has it
        catchThrowable(() -> client.apply(url + "/")); // ejects it, and fails unless Spring retries
        assertThat(client.apply(url + "/")).isEqualTo("far");
        near.kill();
        until(() -> client.apply(url + "/").equals("far")
                && node.catalog().all(service).isEmpty());
        assertThatException().isThrownBy(() -> client.apply(url + "--eu/"));

        provide(service, "back");
        until(() -> client.apply(url + "/").equals("back"));
    }

    @Test
    void noCallFailsWhileTheLastInstanceStops() {
        Function<String, String> client = Caller.REST_CLIENT.in(context);
        importAs("stock", far.instance);
        Provider near = provide("stock", "near");
        assertThat(client.apply("http://stock/")).isEqualTo("near");

        near.node.discovery().drain(SingleNode.LIMIT);
        until(() -> client.apply("http://stock/").equals("far"));
        near.stopServing();
        near.node.discovery().leave(SingleNode.LIMIT);

        until(() -> client.apply("http://stock/").equals("far")
                && node.catalog().all("stock").isEmpty());
    }

    @Test
    void aRemoteInstanceThatRefusesIsEjected() {
        Function<String, String> client = Caller.REST_CLIENT.in(context);
        importAs("cart", far.instance);
        importAs("cart", far.instance.withId("gone").withPort(1));
        ServiceBalancers routing = context.getBean(ServiceBalancers.class);

        until(() -> client.apply("http://cart/").equals("far")
                && routing.select(node.catalog(), "cart", System.nanoTime())
                        .remoteLeftOut()
                        .containsValue(InstanceState.EJECTED));
    }

    @Test
    void discoveryClientsListOtherSitesButMonitoringDoesNot() {
        importAs("ledger", far.instance);
        DiscoveryClient blocking = context.getBean(DiscoveryClient.class);
        ReactiveDiscoveryClient reactive = context.getBean(ReactiveDiscoveryClient.class);

        for (String name : List.of("ledger", "ledger--us")) {
            assertThat(blocking.getInstances(name))
                    .isEqualTo(reactive.getInstances(name).collectList().block())
                    .singleElement()
                    .satisfies(it -> {
                        assertThat(it.getServiceId()).isEqualTo(name);
                        assertThat(it.getMetadata()).containsEntry("gossip.site", "us");
                    });
        }
        assertThat(PrometheusTargets.of(node.discovery().diagnostics().monitoredInstances(Instant.now()))
                        .toString())
                .contains("caller")
                .doesNotContain("--us");
    }

    private void importAs(String service, Instance instance) {
        Instance imported = instance.withService(service)
                .withMetadata(Map.of("management.port", "81"))
                .withRemote(new Instance.Remote("us", true, true, 0));
        node.discovery().externalInstances().register(imported, ExternalState.ELSEWHERE);
        until(() ->
                node.discovery().select(imported.qualifiedService()).instances().contains(imported));
    }

    private Provider provide(String service, String id) {
        Provider provider = new Provider(
                service, id, node.cluster(), node.discovery().self().address().toString());
        providers.add(provider);
        until(() -> node.discovery().select(service).instances().contains(provider.instance));
        return provider;
    }

    /** A call that fails in the condition fails the test. */
    private static void until(Callable<Boolean> condition) {
        await().atMost(SingleNode.LIMIT).pollInterval(Duration.ofMillis(5)).until(condition);
    }
}
