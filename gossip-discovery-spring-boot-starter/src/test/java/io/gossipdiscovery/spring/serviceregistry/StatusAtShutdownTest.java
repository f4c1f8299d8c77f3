package io.gossipdiscovery.spring.serviceregistry;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Network;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.spring.internal.node.NodeStarter;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ConfigurableApplicationContext;

/** Which statuses an instance reports from the moment at which its application is told to stop. */
@Tag("slow")
class StatusAtShutdownTest {
    private final Applications applications = new Applications();
    private final ConfigurableApplicationContext stock = applications.start("stock", small(Registered.class));
    private final Registered registered = stock.getBean(Registered.class);

    @AfterEach
    void stop() {
        applications.close();
    }

    @Test
    void anInstanceThatIsUpStaysCallableAsALastResort() {
        assertThat(statusesAtShutdownFrom(InstanceStatus.UP)).containsExactly(InstanceStatus.DRAINING);
    }

    @Test
    void anInstanceThatAnOperatorTookOutStaysOut() {
        stock.getBean(GossipServiceRegistry.class).setStatus(stock.getBean(GossipRegistration.class), "OUT_OF_SERVICE");

        assertThat(statusesAtShutdownFrom(InstanceStatus.OUT_OF_SERVICE)).isEmpty();
    }

    @Test
    void anInstanceThatRefusesTrafficStaysOut() {
        AvailabilityChangeEvent.publish(stock, ReadinessState.REFUSING_TRAFFIC);

        assertThat(statusesAtShutdownFrom(InstanceStatus.DOWN)).isEmpty();
    }

    @Test
    void anUnhealthyInstanceStaysDown() {
        stock.getBean(GossipAutoServiceRegistration.class)
                .setCheckResult(stock.getBean(StatusFileCheck.class), InstanceStatus.DOWN);

        assertThat(statusesAtShutdownFrom(InstanceStatus.DOWN)).isEmpty();
    }

    private List<InstanceStatus> statusesAtShutdownFrom(InstanceStatus first) {
        await().atMost(Duration.ofSeconds(30)).until(() -> registered.last == first);
        registered.changes.clear();
        stock.close();
        return List.copyOf(registered.changes);
    }

    static class Registered implements MemberListener, NodeStarter {
        final Queue<InstanceStatus> changes = new ConcurrentLinkedQueue<>();
        volatile InstanceStatus last;

        @Override
        public Node start(NodeConfig config, SeedSource... seeds) {
            return Node.start(config, List.of(seeds), Network.SOCKETS, this);
        }

        @Override
        public void memberChanged(Member before, Member after) {
            after.firstInstance()
                    .map(Instance::status)
                    .filter(status -> status != last)
                    .ifPresent(status -> {
                        changes.add(status);
                        last = status;
                    });
        }
    }
}
