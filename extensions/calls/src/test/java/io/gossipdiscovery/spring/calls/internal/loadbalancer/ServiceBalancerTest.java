package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.LoadBalancer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

class ServiceBalancerTest {

    private static final String HOST = "10.0.0.1";

    private final ServiceBalancer service = new ServiceBalancer(
            "orders", Router.create(), new Binder().bindOrCreate("defaults", LoadBalancer.class), null);

    @Test
    void whileAServiceSwitchesToTlsItsOldInstancesCountAsPlaintext() {
        service.useMerged(List.of(instance(80, false), instance(443, true)));

        assertThat(service.isPlaintextAmongTls(new Target(HOST, 80))).isTrue();
        assertThat(service.isPlaintextAmongTls(new Target(HOST, 443))).isFalse();
    }

    @Test
    void ifNoInstanceAnnouncesTlsTheUrlOfACallMayStillAskForIt() {
        service.useMerged(List.of(instance(443, false)));

        assertThat(service.isPlaintextAmongTls(new Target(HOST, 443))).isFalse();
    }

    /** Otherwise its check would skip the handshake, and pass despite a wrong certificate. */
    @Test
    void theFallbackOfAServiceWithTlsDoesNotCountAsPlaintext() {
        service.useMerged(List.of(instance(443, true)));

        assertThat(service.isPlaintextAmongTls(new Target("orders", 443))).isFalse();
    }

    private static Candidate<ServiceInstance> instance(int port, boolean secure) {
        return Candidate.of(
                new DefaultServiceInstance("orders-" + port, "orders", HOST, port, secure), Priority.HEALTHY);
    }
}
