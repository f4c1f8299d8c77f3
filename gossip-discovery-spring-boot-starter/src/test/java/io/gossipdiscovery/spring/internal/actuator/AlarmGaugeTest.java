package io.gossipdiscovery.spring.internal.actuator;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AlarmGaugeTest {
    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final Map<Tags, Integer> alarms = new HashMap<>();
    private long nowNanos;
    private int diagnoses;

    @BeforeEach
    void register() {
        AlarmGauge.register(
                new AlarmGauge.Id("alarms", "", Tags.empty(), Tags.of("service", "")),
                () -> {
                    diagnoses++;
                    return Map.copyOf(alarms);
                },
                () -> nowNanos,
                registry);
    }

    @Test
    void theSeriesAreLimitedAndFollowTheAlarmsWithOneDiagnosisForEachScrape() {
        IntStream.range(0, 200).forEach(i -> alarms.put(Tags.of("service", "s" + i), 1));

        scrapeAfter(15);
        assertThat(scrapeAfter(15)).hasSize(50).containsOnlyOnce(0.0);
        alarms.clear();
        alarms.put(Tags.of("service", "new"), 7);
        scrapeAfter(15);
        assertThat(scrapeAfter(15)).hasSize(50).containsOnlyOnce(7.0).doesNotContain(1.0);
        assertThat(diagnoses).isEqualTo(4);
    }

    @Test
    void anEndedAlarmIsPushedAsZeroBeforeItsSeriesGoes() {
        alarms.put(Tags.of("service", "stock"), 1);
        scrapeAfter(60);
        alarms.clear();

        scrapeAfter(60);
        assertThat(scrapeAfter(60)).containsExactly(0.0, 0.0);
        scrapeAfter(120);
        assertThat(scrapeAfter(60)).containsExactly(0.0);
    }

    private List<Double> scrapeAfter(int seconds) {
        nowNanos += TimeUnit.SECONDS.toNanos(seconds);
        return registry.get("alarms").gauges().stream().map(Gauge::value).toList();
    }
}
