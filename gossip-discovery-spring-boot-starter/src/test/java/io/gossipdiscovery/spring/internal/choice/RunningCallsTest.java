package io.gossipdiscovery.spring.internal.choice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.routing.Balancer;
import io.gossipdiscovery.routing.Balancer.Outcome;
import io.gossipdiscovery.routing.CallHistory.Target;
import io.gossipdiscovery.routing.CallStatistics;
import io.gossipdiscovery.spring.Settings;
import io.gossipdiscovery.spring.internal.node.ConfigMapping;
import io.gossipdiscovery.spring.node.GossipNode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.Request;

import java.lang.ref.WeakReference;
import java.time.Duration;

class RunningCallsTest {
    private static final Target TARGET = new Target("stock", "127.0.0.1", 8080);

    private final GossipNode node =
            new GossipNode(
                    ConfigMapping.toConfig(Settings.of("bind.port=0")), Duration.ofSeconds(1));
    private final Balancer balancer = new Balancer(Duration.ZERO, () -> 0);
    private final RunningCalls calls = new RunningCalls(node, balancer);

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void equalRequestsAreTwoCalls() {
        Request<String> first = new DefaultRequest<>("same");
        Request<String> second = new DefaultRequest<>("same");
        calls.start(first, TARGET);
        calls.start(second, TARGET);

        calls.end(first, TARGET, Outcome.SUCCESS);
        calls.end(first, TARGET, Outcome.SUCCESS);
        calls.end(second, TARGET, Outcome.ERROR);

        CallStatistics seen = balancer.statistics(TARGET, System.nanoTime()).orElseThrow();
        assertThat(seen.calls()).isEqualTo(2);
        assertThat(seen.failures()).isOne();
    }

    @Test
    void aRequestThatNeverEndsIsNotKept() {
        WeakReference<Request<?>> cancelled = start();

        await().atMost(Duration.ofSeconds(30))
                .until(
                        () -> {
                            System.gc();
                            return cancelled.refersTo(null);
                        });
    }

    private WeakReference<Request<?>> start() {
        Request<String> request = new DefaultRequest<>("cancelled");
        calls.start(request, TARGET);
        return new WeakReference<>(request);
    }
}
