package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.spring.calls.Applications;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.Clients.QueryResponses;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.node.GossipNode;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequest;
import org.springframework.context.ConfigurableApplicationContext;

class ReadTimeoutTest {
    private final Applications applications = new Applications(Applications.LOAD_BALANCER);

    @AfterEach
    void close() {
        applications.close();
    }

    @Test
    void aReadTimeoutStartsAProbeOfTheNode() {
        // By itself, this node probes once a minute. The test waits less for its second probe.
        ConfigurableApplicationContext caller =
                applications.start("caller", new Class<?>[] {Clients.class}, "gossip.discovery.probe.interval=1m");
        GossipNode node = caller.getBean(GossipNode.class);
        LoadBalancerClient client = caller.getBean(LoadBalancerClient.class);
        QueryResponses answers = caller.getBean(QueryResponses.class);
        LoadBalancerRequest<Object> timeout = instance -> {
            throw new SocketTimeoutException("Read timed out");
        };
        String seed = node.discovery().self().address().toString();

        try (Provider slow = new Provider("cart", "cart-1", node.cluster(), seed)) {
            GossipServiceInstance called = new GossipServiceInstance(slow.instance);
            for (int probe = 1; probe <= 2; probe++) {
                answers.from.clear();
                await().atMost(Duration.ofSeconds(30)).until(() -> {
                    assertThatIOException().isThrownBy(() -> client.execute("cart", called, timeout));
                    return !answers.from.isEmpty();
                });
            }
        }
    }
}
