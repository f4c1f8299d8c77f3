package io.gossipdiscovery.spring.internal.registration;

import static io.gossipdiscovery.model.InstanceStatus.DRAINING;
import static io.gossipdiscovery.model.InstanceStatus.STARTING;
import static io.gossipdiscovery.model.InstanceStatus.UP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.discovery.SingleNode;
import io.gossipdiscovery.spring.registration.GossipRegistration;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GossipServiceRegistryTest {
    private static final Instance CART = Instance.of("cart", "cart-1", "127.0.0.1", 8080);

    private final SingleNode single = new SingleNode();
    private final GossipServiceRegistry registry = new GossipServiceRegistry(single.node);
    private final GossipRegistration registration = new GossipRegistration(CART);

    @AfterEach
    void close() {
        single.close();
    }

    @Test
    void callersSeeAnInstanceUntilItIsDeregistered() {
        assertThat(registry.<String>getStatus(registration)).isEqualTo("UNKNOWN");

        registry.register(registration);
        awaitStatus(UP);
        assertThat(registry.<String>getStatus(registration)).isEqualTo("UP");

        registry.deregister(registration);
        single.await("cart", listings -> listings.isEmpty());
        assertThat(registry.<String>getStatus(registration)).isEqualTo("UNKNOWN");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UP", "DOWN", "OUT_OF_SERVICE", "STARTING", "UNKNOWN", "down", " up "})
    void callersSeeAStatusOverride(String status) {
        registry.register(registration);
        registry.setStatus(registration, status);

        InstanceStatus expected = InstanceStatus.valueOf(status.trim().toUpperCase(Locale.ROOT));
        awaitStatus(expected);
        assertThat(registry.<String>getStatus(registration)).isEqualTo(expected.name());
    }

    @Test
    void cancelOverrideRestoresTheStatusOfTheApplication() {
        RegistrationState.of(registration).setStatus(STARTING);
        registry.register(registration);
        registry.setStatus(registration, "OUT_OF_SERVICE");
        RegistrationState.of(registration).setStatus(UP);
        registry.register(registration);
        awaitStatus(InstanceStatus.OUT_OF_SERVICE);

        registry.setStatus(registration, "CANCEL_OVERRIDE");

        awaitStatus(UP);
        assertThat(registry.<String>getStatus(registration)).isEqualTo("UP");
    }

    @Test
    void anUpdateReplacesTheInstance() {
        RegistrationState.of(registration).setStatus(STARTING);
        registry.register(registration);
        RegistrationState.of(registration).setStatus(UP);

        registry.update(registration);

        awaitStatus(UP);
    }

    @Test
    void anUpdateDoesNotRegisterAgain() {
        registry.register(registration);
        registry.deregister(registration);

        registry.update(registration);

        assertThat(single.node.discovery().registered()).isEmpty();
        assertThat(registry.<String>getStatus(registration)).isEqualTo("UNKNOWN");
    }

    @Test
    void anOperatorCannotEndDraining() {
        registry.register(registration);
        registry.setStatus(registration, "UP");
        RegistrationState.of(registration).setStatus(DRAINING);
        registry.register(registration);

        awaitStatus(DRAINING);
        registry.setStatus(registration, "UP");
        assertThat(registry.<String>getStatus(registration)).isEqualTo("DRAINING");
    }

    @Test
    void anUnknownStatusIsRefused() {
        registry.register(registration);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> registry.setStatus(registration, "SLEEPY"))
                .withMessageContaining("SLEEPY");
    }

    @Test
    void closingDeregistersAllInstances() {
        registry.register(registration);
        awaitStatus(UP);

        registry.close();
        single.await("cart", listings -> listings.isEmpty());

        registry.register(registration);
        awaitStatus(UP);
    }

    @Test
    void aRestartedNodeRegistersAllInstancesAgain() {
        Instance stopping = Instance.of("cart", "cart-2", "127.0.0.1", 8081).withStatus(DRAINING);
        registry.start();
        registry.register(registration);
        registry.register(new GossipRegistration(stopping));
        registry.stop();
        single.node.stop();
        registry.setStatus(registration, "OUT_OF_SERVICE");

        single.node.start();
        registry.start();

        awaitStatus(InstanceStatus.OUT_OF_SERVICE);
        assertThat(single.node.discovery().registered())
                .extracting(Instance::id)
                .containsExactly("cart-1");
    }

    @Test
    void anUnregisteredInstanceHasNoStatusToOverride() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> registry.setStatus(registration, "DOWN"))
                .withMessageContaining("cart/cart-1 is not registered");
    }

    private void awaitStatus(InstanceStatus status) {
        single.await(
                "cart",
                listings -> listings.size() == 1 && listings.get(0).instance().status() == status);
    }
}
