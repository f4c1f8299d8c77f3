package io.gossipdiscovery.spring.internal.loadbalancer;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static io.gossipdiscovery.applications.SmallApplication.smallCaller;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.internal.client.NodeClient;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.node.NodeDiagnostics;
import io.gossipdiscovery.internal.report.answers.ReadOnlyRequest;
import io.gossipdiscovery.internal.swim.runtime.PingReply;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import io.gossipdiscovery.spring.node.GossipNode;
import io.micrometer.observation.ObservationHandler;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

/** The default, in which Spring's own load balancer calls what our discovery client lists. */
@ExtendWith(OutputCaptureExtension.class)
class DiscoveryAloneTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Applications applications = new Applications();

    @AfterEach
    void close() {
        applications.close();
    }

    @Test
    void theNextCallSeesAChangeAndSpringDoesNotWarnAboutItsCache(CapturedOutput log) {
        ConfigurableApplicationContext shop = applications.start("shop");
        GossipDiscovery node = shop.getBean(GossipNode.class).discovery();

        for (int port = 1; port <= 5; port++) {
            node.register(Instance.of("stock", "stock-1", "127.0.0.1", port));
            assertThat(Stream.generate(() -> shop.getBean(LoadBalancerClient.class)
                                    .choose("stock")
                                    .getPort())
                            .limit(100))
                    .containsOnly(port);
        }
        assertThat(log.getAll().lines()).noneMatch(it -> it.matches("(?i).*WARN.*cache.*"));
    }

    @Test
    void onlyASuccessfulCallIsASignOfLife() {
        ConfigurableApplicationContext shop = applications.start("shop", smallCaller());

        Target address = new Target("127.0.0.1", Applications.port(shop));
        long start = System.nanoTime();

        assertThatException()
                .isThrownBy(() -> shop.getBean(RestClient.Builder.class)
                        .build()
                        .get()
                        .uri("http://shop/missing")
                        .retrieve()
                        .toBodilessEntity());
        ServiceCalls<?> called = shop.getBean(NodeLifecycle.class)
                .discovery()
                .callers()
                .of("shop")
                .findAny()
                .orElseThrow();
        assertThat(called.isActive(start)).isTrue();
        assertThat(called.hasSucceededSince(address, start)).isFalse();

        Applications.call(shop, "shop");
        assertThat(called.hasSucceededSince(address, start)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"fallback, http://{service}", "ejection-time, 1m", "choice, round-robin"})
    @Tag("slow")
    void aSettingThatNeedsTheLoadBalancerStopsTheStart(String name, String value) {
        String property = "gossip.discovery.load-balancer." + name;

        assertThatThrownBy(() -> applications.start("shop", smallCaller(), property + "=" + value))
                .rootCause()
                .isInstanceOf(InvalidGossipPropertyException.class)
                .hasMessageContaining(property);
    }

    @Test
    @Tag("slow")
    @Tag("boot3")
    void theLoadBalancerWithoutItsModuleStopsTheStart(CapturedOutput output) {
        assertThatThrownBy(() -> applications.start(
                        "shop",
                        smallCaller(),
                        "gossip.discovery.load-balancer.enabled=true",
                        "spring.main.lazy-initialization=true"))
                .isInstanceOf(InvalidGossipPropertyException.class);

        assertThat(output)
                .containsSubsequence(
                        "APPLICATION FAILED TO START",
                        "gossip.discovery.load-balancer.enabled",
                        "Add the dependency io.gossipdiscovery:gossip-discovery-calls");
    }

    @Test
    void theStarterObservesNoRequestAndReportsNone() {
        ConfigurableApplicationContext shop = applications.start("shop");
        Node node = shop.getBean(NodeLifecycle.class).discovery();

        assertThat(shop.getBeansOfType(ObservationHandler.class).values())
                .isNotEmpty()
                .noneMatch(it -> it.getClass().getName().startsWith("io.gossipdiscovery"));
        assertThat(node.diagnostics().diagnose().callGraph()).isNull();
        assertThatIOException()
                .isThrownBy(() ->
                        new NodeClient(node.config()).request(node.self().address(), new ReadOnlyRequest.Calls(0)));
    }

    @Test
    @Tag("slow")
    void everyNodeNamesACalledServiceThatHasNeverJoinedUntilItDoes() {
        ConfigurableApplicationContext front = applications.start("front", small());
        ConfigurableApplicationContext shop = applications.start("shop", smallCaller());
        List<NodeDiagnostics> nodes = Stream.of(front, shop)
                .map(it -> it.getBean(NodeLifecycle.class).discovery().diagnostics())
                .toList();

        for (NodeDiagnostics it : nodes) {
            await().atMost(LIMIT).untilAsserted(() -> {
                assertThatException().isThrownBy(() -> Applications.call(shop, "stock"));
                assertThat(it.diagnose().problems())
                        .map(Problem::summary)
                        .containsExactly("shop calls stock, which has no instance.");
            });
            assertThat(it.problems()).as("what raises alerts").isEmpty();
        }
        applications.start("stock", small());
        for (NodeDiagnostics it : nodes) {
            await().atMost(LIMIT).until(() -> it.diagnose().problems().isEmpty());
        }
        await().atMost(LIMIT)
                .until(() -> front.getBean(GossipNode.class).discovery().members().stream()
                        .allMatch(it -> it.problems().isEmpty()));
    }

    @Test
    void anyResponseSparesItsInstanceAProbe() {
        ConfigurableApplicationContext shop = applications.start("shop", smallCaller());
        Node node = shop.getBean(NodeLifecycle.class).discovery();
        RestClient client = shop.getBean(RestClient.Builder.class).build();
        Set<Address> probed = new HashSet<>();

        for (int i = 0; i < 5; i++) {
            assertThatException()
                    .isThrownBy(() ->
                            client.get().uri("http://shop/missing").retrieve().toBodilessEntity());
            node.callers()
                    .pings()
                    .run(
                            node.catalog(),
                            silent -> {
                                probed.addAll(silent);
                                return Set.of();
                            },
                            any -> PingReply.RECEIVED,
                            System.nanoTime() + LIMIT.toNanos());
        }

        assertThat(probed).isEmpty();
    }
}
