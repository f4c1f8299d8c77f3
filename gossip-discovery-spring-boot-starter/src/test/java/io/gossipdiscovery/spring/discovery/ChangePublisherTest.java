package io.gossipdiscovery.spring.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.discovery.ChangePublisher;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;

class ChangePublisherTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Instance CART = Instance.of("cart", "cart-1", "127.0.0.1", 8080);

    private final SingleNode single = new SingleNode();
    private final List<Object> events = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> testEnded = new CompletableFuture<>();
    private final GossipDiscoveryClient client = new GossipDiscoveryClient(single.node, 0, List.of());
    private final ChangePublisher publisher =
            new ChangePublisher(single.node, this::receive, ApplicationRouting.of(client), Duration.ofDays(1));

    @BeforeEach
    void start() {
        publisher.start();
        awaitHeartbeats(1);
    }

    @AfterEach
    void close() {
        testEnded.complete(null);
        publisher.stop();
        publisher.close();
        single.close();
    }

    @Test
    void anotherNodeJoinsAndLeaves() {
        NodeConfig config = NodeConfig.local()
                .cluster(single.node.cluster())
                .seeds(single.node.discovery().self().address().toString());
        try (GossipDiscovery other = Node.start(config)) {
            await().atMost(LIMIT).until(() -> members().size() == 1);
            await().atMost(LIMIT).until(() -> other.members().size() == 2);
            other.leave(LIMIT);
            await().atMost(LIMIT).until(() -> members().size() == 2);
        }

        assertThat(members().get(0).before()).isNull();
        assertThat(members().get(0).after().status()).isEqualTo(MemberStatus.ALIVE);
        assertThat(members().get(1).before()).isNotNull();
        assertThat(members().get(1).after().status()).isEqualTo(MemberStatus.LEFT);
    }

    @Test
    void aServiceAppearsChangesAndDisappears() {
        register(CART);
        await().atMost(LIMIT).until(() -> services().size() == 1);
        register(CART.withVersion("2"));
        await().atMost(LIMIT).until(() -> services().size() == 2);
        register(CART.withStatus(InstanceStatus.OUT_OF_SERVICE));
        await().atMost(LIMIT).until(() -> services().size() == 3);

        List<ServiceInstance> first = List.of(new GossipServiceInstance(CART));
        List<ServiceInstance> second = List.of(new GossipServiceInstance(CART.withVersion("2")));
        assertThat(services())
                .containsExactly(
                        new ServiceInstancesChangedEvent("cart", List.of(), first),
                        new ServiceInstancesChangedEvent("cart", first, second),
                        new ServiceInstancesChangedEvent("cart", second, List.of()));
    }

    @Test
    void aLookupReusesWhatAnEventHasConverted() {
        register(CART);
        await().atMost(LIMIT).until(() -> services().size() == 1);

        assertThat(client.getInstances("cart"))
                .singleElement()
                .isSameAs(services().get(0).after().get(0));
    }

    @Test
    void aServiceGetsAHeartbeatWithANewValueAsSoonAsItHasAnInstance() {
        register(CART.withStatus(InstanceStatus.STARTING));
        register(CART);
        awaitHeartbeats(2);
        register(Instance.of("stock", "stock-1", "127.0.0.1", 8081));
        awaitHeartbeats(3);

        assertThat(heartbeats()).doesNotHaveDuplicates();
    }

    @Test
    void aRolloutCausesAnEventForEachChangeButNoHeartbeat() {
        register(CART);
        await().atMost(LIMIT).until(() -> services().size() == 1);
        awaitHeartbeats(2);

        for (int version = 2; version <= 10; version++) {
            int expected = version;
            register(CART.withVersion("" + version));
            register(CART.withVersion("" + version));
            await().atMost(LIMIT).until(() -> services().size() == expected);
        }

        assertThat(heartbeats()).hasSize(2);
    }

    @Test
    void eventsGoOnAfterAListenerFailed() {
        register(Instance.of("cart", "fails", "127.0.0.1", 8080));
        await().atMost(LIMIT).until(() -> services().size() == 1);

        register(CART);

        await().atMost(LIMIT).until(() -> services().size() == 2);
    }

    @Test
    void anErrorOfAListenerDoesNotHideTheOtherServicesOfAChange() {
        Instance first = Instance.of("billing", "error", "127.0.0.1", 8081);
        single.node.discovery().replace(List.of(), List.of(first, CART));

        await().atMost(LIMIT).until(() -> services().size() == 2);
    }

    /** A gateway refreshes its routes with each heartbeat. */
    @Test
    void aListenerThatBlocksDelaysNoHeartbeat() {
        register(Instance.of("cart", "blocks", "127.0.0.1", 8080));
        await().atMost(LIMIT).until(() -> services().size() == 1);
        awaitHeartbeats(2);

        register(Instance.of("stock", "stock-1", "127.0.0.1", 8081));
        awaitHeartbeats(3);
    }

    @Test
    void heartbeatsGoOnWithoutAChange() {
        try (var frequent = new ChangePublisher(
                single.node,
                this::receive,
                ApplicationRouting.of(new GossipDiscoveryClient(single.node, 0, List.of())),
                Duration.ofMillis(5))) {
            frequent.start();
            try {
                await().atMost(LIMIT).until(() -> heartbeats().size() > 10);
            } finally {
                frequent.stop();
            }
        }
    }

    private void awaitHeartbeats(int count) {
        await().atMost(LIMIT).until(() -> heartbeats().size() == count);
    }

    private void receive(Object event) {
        events.add(event);
        if (event.toString().contains("fails")) {
            throw new IllegalStateException("on purpose");
        }
        if (event instanceof ServiceInstancesChangedEvent changed) {
            if (changed.service().equals("billing")) {
                throw new AssertionError("on purpose");
            }
            if (changed.toString().contains("blocks")) {
                testEnded.join();
            }
        }
    }

    private void register(Instance instance) {
        single.node.discovery().register(instance);
    }

    private List<MemberChangedEvent> members() {
        return of(MemberChangedEvent.class);
    }

    private List<ServiceInstancesChangedEvent> services() {
        return of(ServiceInstancesChangedEvent.class);
    }

    private List<Object> heartbeats() {
        return of(HeartbeatEvent.class).stream().map(HeartbeatEvent::getValue).toList();
    }

    private <E> List<E> of(Class<E> type) {
        return events.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
