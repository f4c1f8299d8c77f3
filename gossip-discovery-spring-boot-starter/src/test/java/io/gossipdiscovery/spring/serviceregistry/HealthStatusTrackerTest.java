package io.gossipdiscovery.spring.serviceregistry;

import static io.gossipdiscovery.model.InstanceStatus.DOWN;
import static io.gossipdiscovery.model.InstanceStatus.DRAINING;
import static io.gossipdiscovery.model.InstanceStatus.OUT_OF_SERVICE;
import static io.gossipdiscovery.model.InstanceStatus.STARTING;
import static io.gossipdiscovery.model.InstanceStatus.UP;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.InstanceStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HealthStatusTrackerTest {

    private HealthStatusTracker results = new HealthStatusTracker(1);

    @Test
    void anInstanceThatHasNeverPassedGetsNoGracePeriod() {
        assertThat(results.status()).isEqualTo(STARTING);
        assertThat(check(OUT_OF_SERVICE, 0)).isEqualTo(OUT_OF_SERVICE);
    }

    @Test
    void anInstanceThatFailsIsALastResortForTheGracePeriod() {
        assertThat(check(UP, 0)).isEqualTo(UP);

        for (int second = 1; second < HealthStatusTracker.GRACE_SECONDS; second++) {
            assertThat(check(DOWN, 1)).isEqualTo(DRAINING);
        }
        assertThat(check(DOWN, 1)).isEqualTo(DOWN);
        assertThat(check(UP, 1)).isEqualTo(UP);
    }

    @Test
    void aCheckThatHangsHasFailedEvenIfItPassesInTheEnd() {
        check(UP, 0);
        long startedAt = results.now();

        pass(HealthStatusTracker.GRACE_SECONDS);
        assertThat(results.status()).isEqualTo(DRAINING);
        pass(HealthStatusTracker.HANGING_GRACE_SECONDS - HealthStatusTracker.GRACE_SECONDS);
        assertThat(results.status()).isEqualTo(DOWN);
        results.add(UP, startedAt);
        assertThat(results.status()).isEqualTo(DOWN);
    }

    @Test
    void aSlowCheckThatPassesWithinTheTimeoutKeepsTheInstanceUp() {
        check(UP, 0);

        for (int round = 0; round < 5; round++) {
            pass(1);
            long startedAt = results.now();
            pass(HealthStatusTracker.TIMEOUT_SECONDS - 1);
            assertThat(results.status()).isEqualTo(UP);
            results.add(UP, startedAt);
            assertThat(results.status()).isEqualTo(UP);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5, 10, 11, 60, 3600})
    void theIntervalChangesNeitherTheGracePeriodNorTheTimeToRecover(int interval) {
        results = new HealthStatusTracker(interval);
        check(UP, 0);

        for (int second = 1; second < interval; second++) {
            pass(1);
            assertThat(results.startCheck()).isFalse();
            assertThat(results.status()).isEqualTo(UP);
        }
        for (int second = 1; second < HealthStatusTracker.GRACE_SECONDS; second++) {
            pass(1);
            assertThat(results.startCheck()).isTrue();
            assertThat(check(DOWN, 0)).isEqualTo(DRAINING);
        }
        assertThat(check(DOWN, 1)).isEqualTo(DOWN);
    }

    private InstanceStatus check(InstanceStatus result, int seconds) {
        long startedAt = results.now();
        pass(seconds);
        results.add(result, startedAt);
        return results.status();
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            results.tick();
        }
    }
}
