package io.gossipdiscovery.spring.internal.discovery;

import static io.gossipdiscovery.applications.SmallApplication.smallCaller;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.node.GossipNode;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;

/** Which instances of a discovery client the load balancer may choose. */
class InstanceWithoutPortTest {

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLoadBalancerDoesNotChooseAnInstanceWithoutPort(boolean isReactive) {
        try (Applications applications = new Applications()) {
            ConfigurableApplicationContext context =
                    applications.start("shop", smallCaller(), "spring.cloud.discovery.reactive.enabled=" + isReactive);
            GossipNode node = context.getBean(GossipNode.class);
            node.discovery().register(Instance.of("cart", "worker", "127.0.0.1", 0));
            node.discovery().register(Instance.of("cart", "called", "127.0.0.1", 8080));
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> node.catalog().all("cart").size() == 2);

            LoadBalancerClient client = context.getBean(LoadBalancerClient.class);
            for (int call = 0; call < 4; call++) {
                assertThat(client.choose("cart").getInstanceId()).isEqualTo("called");
            }
        }
    }
}
