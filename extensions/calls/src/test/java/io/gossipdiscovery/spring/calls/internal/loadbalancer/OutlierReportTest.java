package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import static io.gossipdiscovery.applications.SmallApplication.smallWithEndpoints;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.jayway.jsonpath.DocumentContext;
import com.jayway.jsonpath.JsonPath;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.report.history.HistoryEntry;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.loadbalancer.BalancerLog;
import io.gossipdiscovery.spring.internal.loadbalancer.CallReporter;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.mock.http.client.MockClientHttpRequest;
import org.springframework.web.client.RestClient;

/**
 * The calls go through the application's balancer, at times that the test chooses. Each test has a
 * service of its own, whose third instance is the bad one.
 */
@TestInstance(Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
class OutlierReportTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final long MILLI = 1_000_000;
    private static final int CALLS_PER_SECOND = 10;
    private static final int BAD = 3;

    private final Applications applications = new Applications(Applications.LOAD_BALANCER);
    private ConfigurableApplicationContext shop;
    private NodeLifecycle node;
    private PriorityBalancer<ServiceInstance> balancer;
    private Node provider;

    private String service;
    private int services;
    private long now;

    @BeforeAll
    void start() {
        shop = applications.start(
                "shop",
                smallWithEndpoints(),
                "management.endpoints.web.exposure.include=gossip,metrics",
                // A provider must not become suspect if it replies late.
                "gossip.discovery.probe.timeout=10s",
                "gossip.discovery.probe.interval=30s",
                "logging.level." + BalancerLog.class.getPackageName() + "=info");
        node = shop.getBean(NodeLifecycle.class);
    }

    @BeforeEach
    void register() {
        service = "stock" + ++services;
        provider = Node.start(Provider.config(node.discovery().self().address().toString(), node.cluster()));
        List.of(1, 2, BAD).forEach(port -> provider.register(instance(port)));
        awaitCallable(3);
        choose();
        // A call tells the node of the balancer. That of a WebSocket leaves no statistics.
        var socket = new MockClientHttpRequest();
        socket.getHeaders().setUpgrade("websocket");
        reporter()
                .onStartRequest(
                        new DefaultRequest<>(new RequestDataContext(new RequestData(socket))),
                        new DefaultResponse(new GossipServiceInstance(instance(1))));
        balancer = shop.getBean(ServiceBalancers.class)
                .balancer(service)
                .orElseThrow()
                .balancer();
        now = System.nanoTime();
    }

    @AfterEach
    void leave() {

        provider.close();
    }

    @AfterAll
    void close() {
        applications.close();
    }

    @Test
    void theEndpointAndTheMeterSayWhyAnInstanceGetsFewerCalls() {
        String meter = "metrics/gossip.outlier.instances?tag=gossip.service:" + service;
        assertThat(get(meter).<Double>read("$.measurements[0].value")).isZero();
        String version = get("gossip").read("$.version");

        call(200, this::fail);

        DocumentContext report = get("gossip?version=" + version);
        assertThat(report.<List<String>>read("$.services." + service + "[*].state"))
                .containsExactly("UP", "UP", "OUTLIER");
        DocumentContext answer = get("gossip/services/" + service);
        assertThat(answer.<List<Boolean>>read("$.instances[*].callable")).containsOnly(true);
        assertThat(answer.<List<String>>read("$.calls[?(@.id == 'id-3')].why"))
                .singleElement()
                .asString()
                .matches("(\\d+) of its last \\1 calls got an error, a 4xx or a redirect; on the others, 0 of 40");
        assertThat(answer.<List<Integer>>read("$.calls[?(@.id == 'id-1')].millis"))
                .containsExactly(40);
        assertThat(get(meter + "&tag=reason:failing").<Double>read("$.measurements[0].value"))
                .isOne();
        assertThat(get(meter + "&tag=reason:slow").<Double>read("$.measurements[0].value"))
                .isZero();
    }

    @Test
    void theEndpointReturnsCurrentCallStatisticsEvenIfTheVersionIsUnchanged() {
        await().atMost(LIMIT).untilAsserted(() -> {
            String version = get("gossip").read("$.version");
            balancer.start(new GossipServiceInstance(instance(1)), now).end(Outcome.SUCCESS, now + MILLI);

            DocumentContext report = get("gossip?version=" + version);
            assertThat(report.<String>read("$.version")).isEqualTo(version);
            String shares = "$.calls[?(@.service == '" + service + "')].share";
            assertThat(report.<List<Double>>read(shares)).containsExactly(1.0);
        });
    }

    @Test
    void aLongFaultIsLoggedOnceAlthoughTheInstanceIsTriedAgain(CapturedOutput output) {
        call(4, this::fail);
        assertThat(logLines(output)).isEmpty();

        call(200, this::fail);
        assertThat(logLines(output)).singleElement().asString().contains("is an outlier", "0 of 40");
        assertThat(node.discovery().history().entries())
                .filteredOn(it -> it.kind() == HistoryEntry.Kind.OUTLIER)
                .filteredOn(it -> it.member().id().equals(provider.self()))
                .hasSize(1);

        call(120, call -> call.end(Outcome.SUCCESS, now + 40 * MILLI));
        assertThat(why()).isNull();
        assertThat(logLines(output))
                .hasSize(2)
                .last()
                .asString()
                .contains("is no longer an outlier", "it answers like the others");
    }

    @Test
    void theLogDoesNotSuggestARecoveryIfTheLastInstanceStillFails(CapturedOutput output) {
        call(200, this::fail);

        provider.register(instance(1).withStatus(InstanceStatus.DOWN));
        provider.register(instance(2).withStatus(InstanceStatus.DOWN));
        awaitCallable(1);
        choose();
        call(5, this::fail);

        assertThat(logLines(output))
                .last()
                .asString()
                .contains("is no longer an outlier", "still failed, but no other instance does better");
    }

    @Test
    void anInstanceThatOftenTimesOutIsSlow() {
        AtomicInteger calls = new AtomicInteger();
        call(
                200,
                call -> call.end(
                        calls.incrementAndGet() % 2 == 0 ? Outcome.SUCCESS : Outcome.TIMEOUT, now + 2000 * MILLI));

        assertThat(why())
                .matches("(\\d+) of its last \\1 calls took longer than 300 ms or timed out; on the others, 0 of 40");
        assertThat(get("gossip/services/" + service).<List<String>>read("$.calls[*].state"))
                .containsExactly("NORMAL", "NORMAL", "SLOW");
    }

    @Test
    void theLastInstanceIsNotAvoided() {
        call(200, this::fail);
        assertThat(why()).isNotNull();

        provider.register(instance(1).withStatus(InstanceStatus.DOWN));
        provider.register(instance(2).withStatus(InstanceStatus.DOWN));
        awaitCallable(1);

        assertThat(why()).isNull();
    }

    @Test
    void aFewErrorsAreNotReported() {
        call(10, call -> call.end(Outcome.SUCCESS, now + 40 * MILLI));
        call(3, this::fail);

        assertThat(get("gossip/services/" + service)
                        .<List<Integer>>read("$.calls[*].errors")
                        .get(2))
                .isPositive();
        assertThat(why()).isNull();
    }

    private void fail(Call<ServiceInstance> call) {
        call.end(Outcome.ERROR, now + MILLI);
    }

    /** Makes calls for some seconds. The good instances answer in 40 ms. */
    private void call(int seconds, Consumer<Call<ServiceInstance>> answerOfBad) {
        Call.Listener log = Call.Listener.ofEvents(new BalancerLog(service, node)::outlier);
        for (int i = 0; i < seconds * CALLS_PER_SECOND; i++) {
            ServiceInstance chosen = balancer.pick(List.of(), now).orElseThrow();
            Call<ServiceInstance> call =
                    balancer.engine().start(chosen, balancer.count(chosen, now).andThen(log), now);
            if (call.instance().getPort() == BAD) {
                answerOfBad.accept(call);
            } else {
                call.end(Outcome.SUCCESS, now + 40 * MILLI);
            }
            now += 1000 * MILLI / CALLS_PER_SECOND;
        }
    }

    private CallReporter reporter() {
        return shop.getBean(LoadBalancerClientFactory.class).getInstance(service, CallReporter.class);
    }

    private void choose() {
        shop.getBean(LoadBalancerClient.class).choose(service);
    }

    private @Nullable String why() {
        List<String> reasons = get("gossip/services/" + service).read("$.calls[?(@.id == 'id-3')].why");
        return reasons.isEmpty() ? null : reasons.get(0);
    }

    private List<String> logLines(CapturedOutput output) {
        // Lines are written in order. BackgroundLog.flush() would give up after a second.
        String marker = "End of the log " + UUID.randomUUID();
        BackgroundLog.getLogger(OutlierReportTest.class).warn(marker);
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> output.getOut().contains(marker));
        return output.getOut()
                .lines()
                .filter(it -> it.contains(" an outlier: ") && it.contains(" " + service + "/"))
                .toList();
    }

    private Instance instance(int port) {
        return Instance.of(service, "id-" + port, "127.0.0.1", port);
    }

    private void awaitCallable(int count) {
        await().atMost(LIMIT)
                .until(() -> node.discovery().select(service).entries().size() == count);
    }

    private DocumentContext get(String endpoint) {
        return JsonPath.parse(RestClient.create("http://127.0.0.1:" + Applications.port(shop))
                .get()
                .uri("/actuator/" + endpoint)
                .header("Accept", "application/json")
                .retrieve()
                .body(String.class));
    }
}
