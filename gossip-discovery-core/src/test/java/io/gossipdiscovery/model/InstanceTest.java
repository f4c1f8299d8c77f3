package io.gossipdiscovery.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InstanceTest {
    private final Instance instance = Instance.of("orders", "orders-1", "10.0.0.1", 8080);

    @Test
    void metadataIsCopiedAndOrdered() {
        Map<String, String> given = new HashMap<>(Map.of("b", "2", "a", "1"));
        Instance with = instance.withMetadata(given);
        given.put("c", "3");
        assertThat(with.metadata()).containsExactly(Map.entry("a", "1"), Map.entry("b", "2"));
    }

    @Test
    void theKeyIsServiceAndIdAndIgnoresCase() {
        assertThat(Instance.of("ORDERS", "orders-1", "10.0.0.2", 1).key()).isEqualTo(instance.key());
        assertThat(Instance.of("orders", "orders-2", "10.0.0.1", 8080).key()).isNotEqualTo(instance.key());
    }

    @Test
    void valuesBeyondTheLimitsAreRefusedByName() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Instance.of("x".repeat(129), "i", "h", 1))
                .withMessageContaining("service name")
                .withMessageContaining("128");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Instance.of("s", " ", "h", 1))
                .withMessageContaining("instance id");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Instance.of("s", "i", "h", 70_000))
                .withMessageContaining("port");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> instance.withMetadata(Map.of("k", "v".repeat(16_385))))
                .withMessageContaining("'k'");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> instance.withMetadata(Map.of("k", "line\nbreak")))
                .withMessageContaining("control character");
    }

    @Test
    void metadataHasALimitAsAWhole() {
        Map<String, String> large = new HashMap<>();
        for (int i = 0; i < 5; i++) {
            large.put("k" + i, "v".repeat(4000));
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> instance.withMetadata(large))
                .withMessageContaining("16384");
    }

    @Test
    void eachChangeOfMetadataHasANewVersion() {
        NodeMetadata offer = NodeMetadata.first(Map.of(NodeMetadata.ZONE, "a"));
        assertThat(offer.version()).isEqualTo(1);
        assertThat(offer.next(Collections.singletonList(instance)).version()).isEqualTo(2);
        assertThat(offer.next(Collections.singletonList(instance)).labels()).containsEntry(NodeMetadata.ZONE, "a");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> offer.next(Collections.nCopies(257, instance)))
                .withMessageContaining("256");
    }

    @Test
    void whatReceiversWouldDropCannotBeCreated() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Instance.of("a b", "1", "10.0.0.9", 80))
                .withMessage("the service name is 'a b', which callers cannot use in a URL");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Instance.of("cart", "1", "10.0.0.9/admin?x=", 80))
                .withMessageStartingWith("the host of cart is '10.0.0.9/admin?x='");
    }

    @Test
    void settingOneMetadataEntryKeepsTheOthers() {
        Instance before = instance.withMetadata(Map.of("zone", "a", "track", "stable"));

        Instance after = before.withMetadata("track", "canary").withMetadata("team", "sales");

        assertThat(after.metadata()).isEqualTo(Map.of("zone", "a", "track", "canary", "team", "sales"));
        assertThat(before.metadata()).isEqualTo(Map.of("zone", "a", "track", "stable"));
        assertThatIllegalArgumentException().isThrownBy(() -> before.withMetadata("large", "x".repeat(100_000)));
    }
}
