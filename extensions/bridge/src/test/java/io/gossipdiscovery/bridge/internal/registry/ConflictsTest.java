package io.gossipdiscovery.bridge.internal.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.bridge.internal.access.ServicePatterns;
import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters;
import io.gossipdiscovery.bridge.internal.runtime.ClusterNode;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/** Two descriptions of one instance meet. */
class ConflictsTest {
    private static final Instance ONE = Instance.of("orders", "one", "10.0.0.7", 8080);
    private static final EurekaRegistration OLD =
            EurekaRegistration.unpack(ONE.withStatus(InstanceStatus.STARTING))
                    .with(EurekaField.DIRTY, "100");
    private static final EurekaRegistration NEW =
            EurekaRegistration.unpack(ONE).with(EurekaField.DIRTY, "200");

    private final Nodes nodes = new Nodes();
    private final RunningNode node = nodes.start();
    private final Registry registry =
            new Registry(ClusterNode.of(node), new BridgeCounters(), ServicePatterns.NONE, 0);

    @AfterEach
    void close() {
        nodes.close();
    }

    @Test
    void aRegistrationThatArrivesLateChangesNothing() {
        registry.register(NEW, "");

        registry.register(OLD, "");

        assertThat(node.externalInstances().all()).containsExactly(NEW.pack());
    }

    @Test
    void theNewerRegistrationReturnsAfterASlowBridgeHasPublishedAnOlderOne() {
        registry.register(NEW, "");
        RunningNode slow = nodes.start();
        await().until(() -> Nodes.instances(slow, "orders"), List.of(NEW.pack())::equals);
        slow.externalInstances().register(OLD.pack(), ExternalState.ELSEWHERE);
        await().until(() -> node.externalInstances().all().isEmpty());

        registry.catalogChanged();

        await().until(() -> Nodes.instances(slow, "orders"), List.of(NEW.pack())::equals);
    }

    @Test
    void allBridgesTogetherTakeNoMoreThanOneCanRegister() {
        RunningNode other = nodes.start();
        for (int i = 0; i < 2048; i++) {
            other.externalInstances()
                    .register(
                            NEW.pack().withId("other-" + i).withPort(1 + i),
                            ExternalState.ELSEWHERE);
        }
        await().until(() -> Nodes.instances(node, "orders").size() == 2048);

        assertThatThrownBy(() -> registry.register(NEW, "")).hasMessageContaining("is full");
        assertThat(registry.renew(new Instance.Key("orders", "other-7"), 0, "")).isNotNull();
    }

    @Test
    void theWarningNamesWhatAMemberLacksOfItsEurekaRegistration() {
        Instance client =
                ONE.withStatus(InstanceStatus.OUT_OF_SERVICE)
                        .withMetadata(Map.of("team", "a", "zone", "b", "jmx.port", "1"));

        assertThat(
                        DoubleRegistrationWarnings.missing(
                                EurekaRegistration.unpack(client).with(EurekaField.VIP, "v1"),
                                ONE.withMetadata(Map.of("zone", "b"))))
                .containsExactly("the VIP v1", "the metadata team", "the status OUT_OF_SERVICE");
        assertThat(DoubleRegistrationWarnings.missing(NEW, ONE)).isEmpty();
    }
}
