package io.gossipdiscovery.spring.internal.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HeartbeatThrottleTest {
    private final Set<String> services = new HashSet<>(Set.of("orders"));
    private final Map<Long, Runnable> timers = new HashMap<>();
    private final List<Long> heartbeats = new ArrayList<>();
    private long second;

    private final HeartbeatThrottle throttle = new HeartbeatThrottle(
            () -> Set.copyOf(services),
            task -> timers.put(second + ChangePublisher.HEARTBEAT_PAUSE.toSeconds(), task),
            () -> heartbeats.add(second));

    @Test
    void aRolloutCausesNoAdditionalHeartbeats() {
        for (int i = 0; i <= 60; i++) {
            throttle.changed(true);
            pass(1);
        }
        pass(60);

        assertThat(heartbeats).containsExactly(0L, 30L, 60L, 90L, 120L);
        assertThat(timers).hasSize(1);
    }

    @Test
    void onlyAServiceWithoutARouteEndsTheWait() {
        throttle.changed(true);
        pass(1);
        services.remove("orders");
        throttle.changed(true);
        services.add("orders");
        throttle.changed(true);
        pass(1);
        services.add("stock");
        throttle.changed(true);
        pass(60);

        assertThat(heartbeats).containsExactly(0L, 2L, 32L, 62L);
    }

    @Test
    void aPeriodicHeartbeatDoesNotDelayTheNextChange() {
        throttle.changed(true);
        pass(31);
        throttle.changed(true);
        pass(30);

        assertThat(heartbeats).containsExactly(0L, 30L, 31L, 61L);
    }

    @Test
    void changesThatMayNotWaitGetOneHeartbeatEach() {
        throttle.changed(false);
        pass(1);
        throttle.changed(false);
        pass(60);

        assertThat(heartbeats).containsExactly(0L, 1L, 31L, 61L);
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            Optional.ofNullable(timers.remove(++second)).ifPresent(Runnable::run);
        }
    }
}
