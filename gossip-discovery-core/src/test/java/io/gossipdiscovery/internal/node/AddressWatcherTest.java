package io.gossipdiscovery.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import java.time.Duration;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class AddressWatcherTest {
    private final AddressWatcher watcher = new AddressWatcher();

    @Test
    void anAddressIsLostThirtySecondsAfterItWasFirstMissed() {
        assertThat(isLost(true, 0)).isFalse();
        assertThat(isLost(false, 5)).isFalse();
        assertThat(isLost(false, 34)).isFalse();
        assertThat(isLost(false, 35)).isTrue();
        assertThat(isLost(false, 600)).isTrue();
        assertThat(isLost(true, 605)).isFalse();
    }

    @Test
    void shortAbsencesDoNotAddUp() {
        for (int second = 0; second < 600; second += 5) {
            assertThat(isLost(second % 30 == 0, second)).isFalse();
        }
    }

    @Test
    void aPauseOfTheProcessIsNoAbsence() {
        assertThat(isLost(true, 0)).isFalse();
        assertThat(isLost(false, 3600)).isFalse();
    }

    @Test
    void anAddressFromTheSettingsIsNotWatched() {
        NodeConfig config = NodeConfig.lan().key(Base64.getEncoder().encodeToString(new byte[32]));
        NodeConfig behindNat = config.bind("0.0.0.0", 0).bind(it -> it.withAdvertisedAddress("203.0.113.7"));

        assertThat(new BindAddress(behindNat).isDetected()).isFalse();
        assertThat(new BindAddress(config.bind("10.1.0.2", 0)).isDetected()).isFalse();
    }

    private boolean isLost(boolean isPresent, int second) {
        return watcher.isLost(isPresent, Duration.ofSeconds(second).toNanos());
    }
}
