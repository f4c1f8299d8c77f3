package io.gossipdiscovery.spring.internal.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

class HeartbeatThrottleTest {
    private final Set<String> services = new HashSet<>(Set.of("orders"));
    private final Map<Long, Runnable> timers = new HashMap<>();
    private final List<Long> heartbeats = new ArrayList<>();
    private long second;

    private final HeartbeatThrottle throttle =
            new HeartbeatThrottle(
                    () -> Set.copyOf(services),
                    task -> timers.put(second + ChangePublisher.HEARTBEAT_PAUSE.toSeconds(), task),
                    () -> heartbeats.add(second));

    @Test
    void aRolloutOfAMinuteCausesFourHeartbeats() {
        for (int i = 0; i <= 60; i++) {
            throttle.changed();
            pass(1);
        }
        pass(600);

        assertThat(heartbeats).containsExactly(0L, 30L, 60L, 90L);
        assertThat(timers).isEmpty();
    }

    @Test
    void onlyAServiceWithoutARouteEndsTheWait() {
        throttle.changed();
        pass(1);
        services.remove("orders");
        throttle.changed();
        services.add("orders");
        throttle.changed();
        pass(1);
        services.add("stock");
        throttle.changed();
        pass(600);

        assertThat(heartbeats).containsExactly(0L, 2L);
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            Optional.ofNullable(timers.remove(++second)).ifPresent(Runnable::run);
        }
    }
}
