package io.gossipdiscovery.spring.serviceregistry;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import io.gossipdiscovery.spring.node.GossipNode;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A web server on loopback, beside a node that other machines can reach. The node has no seeds, so it sends nothing. */
@Tag("slow")
@Tag("boot3")
class LoopbackServerTest {
    private final Applications applications = new Applications(
            "server.address=127.0.0.1",
            "gossip.discovery.advertise.address=192.0.2.77",
            "gossip.discovery.security.mode=none");

    @AfterEach
    void close() {
        applications.close();
    }

    @Test
    void theStartStopsBecauseEveryCallWouldBeRefused() {
        assertThatThrownBy(this::registered)
                .rootCause()
                .hasMessageContainingAll("server.address is 127.0.0.1", "192.0.2.77")
                .isInstanceOfSatisfying(
                        InvalidGossipPropertyException.class,
                        it -> assertThat(it.fix()).contains("gossip.discovery.registration.host"));
    }

    @Test
    void aSidecarMayListenAtTheAddressOfTheNode() {
        assertThat(registered("gossip.discovery.registration.host=192.0.2.77"))
                .extracting(Instance::host)
                .containsExactly("192.0.2.77");
    }

    @Test
    void anApplicationThatOnlyCallsMayListenAnywhere() {
        assertThat(registered("gossip.discovery.registration.enabled=false")).isEmpty();
    }

    private List<Instance> registered(String... properties) {
        return applications
                .start("shop", small(), properties)
                .getBean(GossipNode.class)
                .discovery()
                .registered();
    }
}
