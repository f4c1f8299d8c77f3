package io.gossipdiscovery.internal.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Instance;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClientViewTest {
    private static final Instance LOCAL =
            Instance.of("Orders", "7", "10.0.0.1", 80).withMetadata(Map.of("zone", "a"));
    private static final Instance REMOTE = LOCAL.withRemote(new Instance.Remote("us", true, true, 0));

    @Test
    void theSiteIsPartOfTheServiceOrOfTheId() {
        Map<String, String> metadata = Map.of("zone", "a--us", "gossip.site", "us");

        assertThat(ClientView.of("orders", REMOTE)).isEqualTo(new ClientView("Orders", "7--us", metadata));
        assertThat(ClientView.of("orders--us", REMOTE)).isEqualTo(new ClientView("Orders--us", "7", metadata));
        assertThat(ClientView.of("orders--eu", LOCAL)).isEqualTo(new ClientView("Orders", "7", LOCAL.metadata()));
    }

    @Test
    void theLongestIdStaysAValidId() {
        String id = ClientView.of("orders", REMOTE.withId("x".repeat(128))).id();

        assertThat(LOCAL.withId(id).id()).endsWith("--us");
    }
}
