package io.gossipdiscovery.spring.internal.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.jayway.jsonpath.DocumentContext;
import com.jayway.jsonpath.JsonPath;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.diagnostics.HistoryEntry;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.routing.Balancer;
import io.gossipdiscovery.routing.Balancer.Outcome;
import io.gossipdiscovery.routing.CallHistory.Target;
import io.gossipdiscovery.routing.CallStatistics.State;
import io.gossipdiscovery.spring.Applications;
import io.gossipdiscovery.spring.Settings;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.node.ConfigMapping;
import io.gossipdiscovery.spring.node.GossipNode;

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
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * The calls go through the application's balancer, at times that the test chooses. Each test has a
 * service of its own, whose third instance is the bad one.
 */
@TestInstance(Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
class AvoidedInstancesTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final long MILLI = 1_000_000;
    private static final int CALLS_PER_SECOND = 10;
    private static final int BAD = 3;

    private final Applications applications = new Applications();
    private ConfigurableApplicationContext shop;
    private GossipNode node;
    private ApplicationRouting routing;
    private GossipDiscovery provider;
    private AvoidedInstances avoided;
    private String service;
    private int services;
    private long now;

    @BeforeAll
    void start() {
        shop =
                applications.start(
                        "shop",
                        "management.endpoints.web.exposure.include=gossip,metrics",
                        "gossip.discovery.load-balancer.warm-up=1h",
                        "logging.level." + AvoidedInstances.class.getPackageName() + "=info");
        node = shop.getBean(GossipNode.class);
        routing = shop.getBean(ApplicationRouting.class);
    }

    @BeforeEach
    void register() {
        service = "stock" + ++services;
        provider =
                GossipDiscovery.start(
                        ConfigMapping.toConfig(
                                Settings.of(
                                        "bind.port=0",
                                        "seeds=" + node.discovery().self().address(),
                                        "cluster=" + node.config().cluster())));
        List.of(1, 2, BAD).forEach(port -> provider.register(instance(port)));
        awaitCallable(3);
        avoided = new AvoidedInstances(node, routing);
        now = System.nanoTime();
    }

    @AfterEach
    void leave() {
        avoided.close();
        provider.close();
    }

    @AfterAll
    void close() {
        applications.close();
    }

    @Test
    void theEndpointAndTheMeterSayWhyAnInstanceGetsFewerCalls() {
        shop.getBean(LoadBalancerClient.class).choose(service); // creates the meters
        String meter = "metrics/gossip.avoided.instances?tag=gossip.service:" + service;
        assertThat(get(meter).<Double>read("$.measurements[0].value")).isZero();
        String version = get("gossip").read("$.version");

        // The endpoint reads the real clock. So the avoidance begins in the past, and the last
        // failure is in the future.
        now = System.nanoTime() - 10_000 * MILLI;
        for (int i = 0; i < 3000; i++) {
            send(instance(i % 3 + 1), this::fail);
            choose(now);
        }

        DocumentContext report = get("gossip?version=" + version);
        assertThat(report.<List<String>>read("$.services." + service + "[*].state"))
                .containsExactly("UP", "UP", "AVOIDED");
        DocumentContext answer = get("gossip/" + service);
        assertThat(answer.<List<Boolean>>read("$.instances[*].callable")).containsOnly(true);
        assertThat(answer.<List<String>>read("$.calls[?(@.id == 'id-3')].why"))
                .containsExactly("50 of 50 calls failed; the others 0");
        assertThat(answer.<List<Integer>>read("$.calls[?(@.id == 'id-1')].millis"))
                .containsExactly(40);
        assertThat(get(meter + "&tag=reason:failing").<Double>read("$.measurements[0].value"))
                .isOne();
        assertThat(get(meter + "&tag=reason:slow").<Double>read("$.measurements[0].value"))
                .isZero();
    }

    @Test
    void newFiguresComeWithAShortAnswer() {
        routing.balancer().update(node.catalog(), service, now);
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> {
                            String version = get("gossip").read("$.version");
                            routing.balancer()
                                    .start(Target.of(instance(1)), now)
                                    .end(Outcome.SUCCESS, now + MILLI);

                            DocumentContext report = get("gossip?version=" + version);
                            assertThat(report.<String>read("$.version")).isEqualTo(version);
                            String shares = "$.calls[?(@.service == '" + service + "')].share";
                            assertThat(report.<List<Double>>read(shares))
                                    .containsExactlyInAnyOrder(1.0, 0.0, 0.0);
                        });
    }

    @Test
    void aLongFaultIsLoggedOnceAlthoughTheInstanceIsTriedAgain(CapturedOutput output) {
        call(4, this::fail);
        assertThat(figures(BAD).state()).isEqualTo(State.FAILING);
        assertThat(logLines(output)).isEmpty();

        call(200, this::fail);
        assertThat(figures(BAD).avoidedFor()).isGreaterThan(Duration.ofSeconds(200));
        assertThat(logLines(output)).singleElement().asString().contains("Avoiding", "others 0");

        call(120, call -> call.end(Outcome.SUCCESS, now + 40 * MILLI));
        assertThat(figures(BAD).state()).isEqualTo(State.NORMAL);
        assertThat(logLines(output)).hasSize(2).last().asString().contains("No longer avoiding");

        call(60, this::fail);
        assertThat(logLines(output)).hasSize(3);
        assertThat(node.discovery().diagnostics().history())
                .filteredOn(it -> it.kind() == HistoryEntry.Kind.AVOIDED)
                .filteredOn(it -> it.member().id().equals(provider.self()))
                .hasSize(1);
    }

    @Test
    void aSlowInstanceIsComparedByItsTime() {
        call(20, call -> call.end(Outcome.SUCCESS, now + 800 * MILLI));

        assertThat(figures(BAD).why()).isEqualTo("answers in 800 ms; the others in 40 ms");
    }

    @Test
    void timeoutsAreNoAnswers() {
        call(20, call -> call.end(Outcome.TIMEOUT, now + 2000 * MILLI));

        assertThat(figures(BAD).why())
                .matches("takes 2.0 s, and (\\d+) of \\1 calls failed; the others answer in 40 ms");
    }

    @Test
    void anInstanceThatHangsStaysAvoidedWhileATryWaits(CapturedOutput output) {
        call(5, call -> {});
        assertThat(figures(BAD).seen().running()).isPositive();
        assertThat(figures(BAD).why()).isNull();

        call(30, call -> {});
        for (int second = 0; second < 120; second++) {
            call(1, call -> {});
            assertThat(figures(BAD).why())
                    .isEqualTo("no answer for 10.0 s or longer; the others answer in 40 ms");
        }
        assertThat(logLines(output)).hasSize(1);
    }

    @Test
    void theLastInstanceIsNotAvoided() {
        call(10, this::fail);
        assertThat(figures(BAD).isAvoided()).isTrue();

        provider.register(instance(1).withStatus(InstanceStatus.DOWN));
        provider.register(instance(2).withStatus(InstanceStatus.DOWN));
        awaitCallable(1);

        assertThat(figures(BAD).isAvoided()).isFalse();
    }

    @Test
    void aNewInstanceWarmsUp() {
        call(1, call -> call.end(Outcome.SUCCESS, now + 40 * MILLI));
        provider.register(instance(4));
        awaitCallable(4);
        choose(now);

        assertThat(get("gossip/" + service).<List<String>>read("$.instances[*].state"))
                .containsExactly("UP", "UP", "UP", "WARMING_UP");
        assertThat(figures(4).why()).isEqualTo("new, so it gets a growing share");
    }

    @Test
    void aSingleErrorIsNotReported() {
        call(2, call -> call.end(Outcome.SUCCESS, now + 40 * MILLI));
        now += 3000 * MILLI;
        send(instance(BAD), this::fail);

        call(8, this::fail);

        assertThat(figures(BAD).state()).isEqualTo(State.FAILING);
        assertThat(figures(BAD).avoidedFor()).isGreaterThan(Duration.ofSeconds(5));
        assertThat(figures(BAD).isLasting()).isFalse();
    }

    @Test
    void ifAnotherBalancerChoosesThereAreFiguresButNoState() {
        for (int i = 0; i < 30; i++) {
            send(instance(i % 3 + 1), this::fail);
        }

        assertThat(figures(BAD).seen().failures()).isEqualTo(10);
        assertThat(figures(BAD).state()).isEqualTo(State.NORMAL);
    }

    private void fail(Balancer.Call call) {
        call.end(Outcome.ERROR, now + MILLI);
    }

    /** Makes calls for some seconds. The good instances answer in 40 ms. */
    private void call(int seconds, Consumer<Balancer.Call> answerOfBad) {
        for (int second = 0; second < seconds; second++) {
            for (int i = 0; i < CALLS_PER_SECOND; i++) {
                send(choose(now), answerOfBad);
            }
            avoided.review(now);
        }
    }

    private Instance choose(long nanos) {
        routing.balancer().update(node.catalog(), service, nanos);
        List<Instance> instances = node.discovery().route(service).instances();
        return routing.balancer().choose(instances, Target::of, nanos);
    }

    private void send(Instance instance, Consumer<Balancer.Call> answerOfBad) {
        Balancer.Call call = routing.balancer().start(Target.of(instance), now);
        if (instance.port() == BAD) {
            answerOfBad.accept(call);
        } else {
            call.end(Outcome.SUCCESS, now + 40 * MILLI);
        }
        now += 1000 * MILLI / CALLS_PER_SECOND;
    }

    private InstanceFigures figures(int port) {
        return avoided.figures(service, now).stream()
                .filter(it -> it.entry().instance().port() == port)
                .findFirst()
                .orElseThrow();
    }

    private List<String> logLines(CapturedOutput output) {
        return output.getOut()
                .lines()
                .filter(it -> it.contains("voiding " + service + "/"))
                .toList();
    }

    private Instance instance(int port) {
        return Instance.of(service, "id-" + port, "127.0.0.1", port);
    }

    private void awaitCallable(int count) {
        await().atMost(LIMIT)
                .until(() -> node.discovery().route(service).entries().size() == count);
    }

    private DocumentContext get(String endpoint) {
        return JsonPath.parse(
                RestClient.create("http://127.0.0.1:" + Applications.port(shop))
                        .get()
                        .uri("/actuator/" + endpoint)
                        .header("Accept", "application/json")
                        .retrieve()
                        .body(String.class));
    }
}
