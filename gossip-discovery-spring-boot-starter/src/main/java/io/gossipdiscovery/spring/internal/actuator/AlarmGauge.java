package io.gossipdiscovery.spring.internal.actuator;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A gauge whose series come and go with the alarms that they stand for. The alarms are computed only for a scrape, so the
 * series of a new one may first appear in the following scrape. Thread-safe.
 */
final class AlarmGauge {
    /** The number of series for alarms. At the limit, the ended ones and then the last ones are omitted. */
    static final int MAX_ALARMS = 49;

    private static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * An ended alarm has the value 0 for this time. If metrics are pushed, Prometheus keeps the last value of a series that
     * disappears for five minutes.
     */
    private static final long ENDED_NANOS = TimeUnit.MINUTES.toNanos(3);

    private final Supplier<Map<Tags, ? extends Number>> alarms;
    private final LongSupplier clock;
    private final MultiGauge series;
    private final Map<Tags, Long> lastSeenNanos = new HashMap<>();
    private Map<Tags, ? extends Number> values = Map.of();
    private long expiryNanos;

    /**
     * The name and the fixed tags of a gauge.
     *
     * @param none the tags of the series that always exists, with the value 0
     */
    record Id(String name, String description, Tags common, Tags none) {}

    private AlarmGauge(Supplier<Map<Tags, ? extends Number>> alarms, LongSupplier clock, MultiGauge series) {
        this.alarms = alarms;
        this.clock = clock;
        this.series = series;
        expiryNanos = clock.getAsLong();
    }

    /**
     * Registers a gauge.
     *
     * @param alarms returns the value of each series, the most severe first
     */
    static void register(
            Id id, Supplier<Map<Tags, ? extends Number>> alarms, LongSupplier clock, MeterRegistry registry) {
        MultiGauge series = MultiGauge.builder(id.name)
                .tags(id.common)
                .description(id.description)
                .register(registry);
        AlarmGauge gauge = new AlarmGauge(alarms, clock, series);
        // Without a series that always exists, no scrape would update the others.
        Gauge.builder(id.name, () -> gauge.value(id.none))
                .tags(id.common.and(id.none))
                .description(id.description)
                .register(registry);
    }

    private synchronized Number value(Tags tags) {
        long now = clock.getAsLong();
        if (now - expiryNanos >= 0) {
            expiryNanos = now + CACHE_NANOS;
            values = alarms.get();
            values.keySet().stream().limit(MAX_ALARMS).forEach(it -> lastSeenNanos.put(it, now));
            lastSeenNanos.values().removeIf(it -> now - it > ENDED_NANOS);
            series.register(Stream.concat(values.keySet().stream(), lastSeenNanos.keySet().stream())
                    .distinct()
                    .limit(MAX_ALARMS)
                    .<MultiGauge.Row<?>>map(it -> MultiGauge.Row.of(it, () -> value(it)))
                    .toList());
        }
        Number value = values.get(tags);
        return value == null ? 0 : value;
    }
}
