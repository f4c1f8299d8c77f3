package io.gossipdiscovery.spring.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.ServiceInstance;

class GossipDiscoveryClientTest {
    private final SingleNode single = new SingleNode();
    private final GossipDiscoveryClient client = new GossipDiscoveryClient(single.node, 7, List.of());
    private final GossipReactiveDiscoveryClient reactive = new GossipReactiveDiscoveryClient(client);

    @AfterEach
    void close() {
        single.close();
    }

    @Test
    void anUnknownServiceHasNoInstances() {
        assertThat(client.getInstances("nobody")).isEmpty();
        assertThat(instances("nobody")).isEmpty();
    }

    @Test
    void serviceNamesAreNotCaseSensitive() {
        register(Instance.of("Cart", "cart-1", "127.0.0.1", 8080));

        assertThat(client.getServices()).containsExactly("Cart");
        assertThat(client.getInstances("CART")).hasSize(1).isEqualTo(client.getInstances("cart"));
        assertThat(client.getInstances("cart").get(0).getServiceId()).isEqualTo("Cart");
        assertThat(instances("cArT")).isEqualTo(client.getInstances("Cart"));
        assertThat(reactive.getServices().collectList().block(SingleNode.LIMIT)).containsExactly("Cart");
    }

    @Test
    void theInstancesAreTheSameObjectsUntilOneChanges() {
        register(Instance.of("cart", "cart-1", "127.0.0.1", 8080));
        ServiceInstance before = client.getInstances("cart").get(0);

        register(Instance.of("stock", "stock-1", "127.0.0.1", 8081));

        assertThat(client.getInstances("cart").get(0)).isSameAs(before);
    }

    @Test
    void aCallerMayChangeItsListWithoutAffectingOthers() {
        register(Instance.of("cart", "cart-1", "127.0.0.1", 8081));
        register(Instance.of("cart", "cart-2", "127.0.0.1", 8082));
        register(Instance.of("cart", "cart-3", "127.0.0.1", 8083));
        List<ServiceInstance> mine = client.getInstances("cart");

        mine.sort(Comparator.comparing(ServiceInstance::getPort).reversed());
        mine.removeIf(it -> it.getPort() == 8082);
        client.getServices().clear();

        assertThat(mine).map(ServiceInstance::getPort).containsExactly(8083, 8081);
        assertThat(mine.equals(client.getInstances("cart"))).isFalse();
        assertThat(client.getInstances("cart")).map(ServiceInstance::getPort).containsExactly(8081, 8082, 8083);
        assertThat(client.getServices()).containsExactly("cart");
    }

    @Test
    void instancesThatDoNotAcceptCallsAreHidden() {
        Instance cart = Instance.of("cart", "cart-1", "127.0.0.1", 8080);
        for (InstanceStatus status : InstanceStatus.values()) {
            register(cart.withStatus(status));
            boolean isCallable = status == InstanceStatus.UP || status == InstanceStatus.DRAINING; // no other
            assertThat(client.getInstances("cart")).as(status.name()).hasSize(isCallable ? 1 : 0);
        }
    }

    @Test
    void aFilterThatFailsRejectsTheInstance() {
        register(Instance.of("cart", "cart-1", "127.0.0.1", 8080).withMetadata(Map.of("tier", "1")));
        register(Instance.of("cart", "cart-2", "127.0.0.1", 8081));
        InstanceFilter filter = it -> Integer.parseInt(it.getMetadata().get("tier")) > 0;

        assertThat(new GossipDiscoveryClient(single.node, 0, List.of(filter)).getInstances("cart"))
                .extracting(ServiceInstance::getInstanceId)
                .containsExactly("cart-1");
    }

    @Test
    void aStoppedNodeStillReturnsTheLastInstances() {
        register(Instance.of("cart", "cart-1", "127.0.0.1", 8080));
        client.probe();
        reactive.reactiveProbe().block(SingleNode.LIMIT);

        single.close();

        assertThat(client.getInstances("cart")).hasSize(1);
        assertThatIllegalStateException().isThrownBy(client::probe);
        assertThatIllegalStateException()
                .isThrownBy(() -> reactive.reactiveProbe().block(Duration.ofSeconds(5)));
    }

    @Test
    void bothClientsHaveTheSameOrder() {
        assertThat(client.description()).isEqualTo("Gossip Discovery Client");
        assertThat(reactive.description()).isEqualTo(client.description());
        assertThat(client.getOrder()).isEqualTo(7);
        assertThat(reactive.getOrder()).isEqualTo(7);
    }

    private void register(Instance instance) {
        single.node.discovery().register(instance);
        single.await(
                instance.service(),
                listings -> listings.stream().anyMatch(l -> l.instance().equals(instance)));
    }

    private List<ServiceInstance> instances(String service) {
        return reactive.getInstances(service).collectList().block(SingleNode.LIMIT);
    }
}
