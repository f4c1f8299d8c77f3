package io.gossipdiscovery.spring.internal.serviceregistry;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.mock.env.MockEnvironment;

class ManagementMetadataTest {
    private static final Instance SHOP = Instance.of("shop", "shop-1", "10.0.0.7", 8080);
    private static final WebServer MAIN = new WebServer(8080, null, false, null);
    private static final Address NODE = Address.of("10.0.0.7", 7946);

    private final MockEnvironment environment = new MockEnvironment()
            .withProperty("local.server.port", "8080")
            .withProperty("local.management.port", "8080");
    private WebServer separate;

    @Test
    void onThePortOfTheApplicationThePathIncludesItsContextPath() {
        environment.setProperty("server.servlet.context-path", "/shop");
        environment.setProperty("spring.mvc.servlet.path", "/api");

        assertThat(metadata(SHOP))
                .isEqualTo(Map.of("management.port", "8080", "management.context-path", "/shop/api/actuator"));
    }

    @Test
    void onItsOwnPortTheActuatorHasItsOwnPathAndScheme() {
        separate = new WebServer(9090, null, false, null);
        environment.setProperty("server.servlet.context-path", "/shop");
        environment.setProperty("management.server.base-path", "/ops");
        environment.setProperty("management.endpoints.web.base-path", "/state");

        assertThat(metadata(SHOP.withSecure(true)))
                .isEqualTo(Map.of(
                        "management.port",
                        "9090",
                        "management.context-path",
                        "/ops/state",
                        "management.scheme",
                        "http"));
        separate = new WebServer(9090, null, true, null);
        assertThat(metadata(SHOP)).containsEntry("management.scheme", "https");
    }

    /** Other nodes would drop the whole instance. */
    @Test
    void anActuatorOnLoopbackIsNotAnnouncedToOtherMachines() {
        separate = new WebServer(9090, Address.of("127.0.0.1", 1), false, null);

        assertThat(metadata(SHOP)).doesNotContainKey("management.address");
    }

    @Test
    void metadataOfTheUserWins() {
        Instance shop = SHOP.withMetadata(Map.of("management.port", "8443"));

        assertThat(metadata(shop)).containsEntry("management.port", "8443");
    }

    @Test
    void withoutWebEndpointsThereIsNoMetadata() {
        assertThat(ManagementMetadata.addTo(SHOP, new MockEnvironment(), MAIN, null, NODE))
                .isEqualTo(SHOP);
    }

    private Map<String, String> metadata(Instance instance) {
        return ManagementMetadata.addTo(instance, environment, MAIN, separate, NODE)
                .metadata();
    }
}
