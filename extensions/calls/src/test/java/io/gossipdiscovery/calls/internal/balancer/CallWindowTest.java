package io.gossipdiscovery.calls.internal.balancer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallWindowTest {

    @ParameterizedTest
    @ValueSource(doubles = {0.02, 1, 20})
    void theRoughSeriesMatchesTheExactOneInTotalAndForTheLastTwoMinutes(double perSecond) {
        Random random = new Random(1);
        CallWindow window = new CallWindow();
        long end = Duration.ofMinutes(14).toNanos();
        for (long now = 0; now < end; now += (long) (1e9 * random.nextExponential() / perSecond)) {
            window.stopTiming(window.startTiming(now), 1L << random.nextInt(20, 36));
            window.addServed(random.nextInt(200, 600), now);
        }

        for (int age : List.of(10, 120, CallSeries.SECONDS)) {
            assertThat(window.roughSeries(0, end).between(0, age))
                    .isEqualTo(window.series(0, end).between(0, age));
        }
    }
}
