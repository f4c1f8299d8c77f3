package io.gossipdiscovery.internal.swim.failuredetector;

import static io.gossipdiscovery.internal.config.Setting.HEALTH_CEILING;
import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.TestContext;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LocalHealthTest {
    private final List<Integer> scores = new ArrayList<>();

    @Test
    @DisplayName("Lifeguard IV-A: the counter stays between zero and its maximum")
    void theScoreSaturates() {
        LocalHealth health = withMaximum(3);
        health.improve();
        health.worsen();
        health.worsen();
        health.worsen();
        assertThat(health.score()).isEqualTo(2);
        assertThat(scores).as("only changes are reported").containsExactly(1, 2);
    }

    @Test
    @DisplayName("Lifeguard IV-A: timeouts are stretched by the score plus one")
    void timeoutsAreStretched() {
        LocalHealth health = withMaximum(8);
        assertThat(health.stretch(100)).isEqualTo(100);
        health.worsen();
        health.worsen();
        assertThat(health.stretch(100)).isEqualTo(300);
    }

    @Test
    void aMaximumOfOneTurnsLocalHealthOff() {
        LocalHealth health = withMaximum(1);
        health.worsen();
        assertThat(health.stretch(100)).isEqualTo(100);
    }

    private LocalHealth withMaximum(int maximum) {
        NodeConfig probe = NodeConfig.lan()
                .with(PROBE_INTERVAL, Duration.ofSeconds(1))
                .with(PROBE_TIMEOUT, Duration.ofMillis(200))
                .with(HEALTH_CEILING, maximum);
        SwimListener listener = new SwimListener() {
            @Override
            public void localHealthChanged(int score) {
                scores.add(score);
            }
        };
        return new LocalHealth(TestContext.of(probe, listener));
    }
}
