package io.gossipdiscovery.spring.internal.actuator;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.spring.internal.node.CallingNode;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Exports alarms, such as those of the diagnosis by kind and service. They are computed only for a scrape, so the series of a new
 * alarm may first appear in the following scrape. Thread-safe.
 */
final class DiagnosisGauge {
    /** The number of series for alarms. At the limit, the least severe ones are omitted. */
    static final int MAX_ALARMS = 49;

    private static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Supplier<Stream<Tags>> alarms;
    private final LongSupplier clock;
    private final MultiGauge series;
    private Map<Tags, Integer> counts = Map.of();
    private long expiryNanos;

    /** Registers the gauge. The registry keeps this object. */
    DiagnosisGauge(Supplier<List<Problem>> alarms, LongSupplier clock, Tags common, MeterRegistry registry) {
        this(
                "gossip.diagnosis",
                "Entries of the cluster's diagnosis that need attention, by kind and service",
                () -> alarms.get().stream().map(it -> tags(it.kind().name(), it.service())),
                tags("none", ""),
                clock,
                common,
                registry);
    }

    /** Registers the gauge of the instances that do not answer this application. */
    static void bindUnresponsive(CallingNode node, Tags common, MeterRegistry registry) {
        Supplier<Stream<Tags>> instances = () -> node.unresponsive().stream()
                .map(it -> tags(it.failure().name(), it.entry().instance().service())
                        .and("address", Target.of(it.entry().instance()).toString()));
        new DiagnosisGauge(
                "gossip.unresponsive.instances",
                "Instances that are up, but have not answered this application for 30 seconds",
                instances,
                tags("none", "").and("address", ""),
                System::nanoTime,
                common,
                registry);
    }

    private DiagnosisGauge(
            String name,
            String description,
            Supplier<Stream<Tags>> alarms,
            Tags none,
            LongSupplier clock,
            Tags common,
            MeterRegistry registry) {
        this.alarms = alarms;
        this.clock = clock;
        expiryNanos = clock.getAsLong();
        series = MultiGauge.builder(name).tags(common).description(description).register(registry);
        // Without a series that always exists, no scrape would update the others.

        Gauge.builder(name, () -> count(none))
                .tags(common.and(none))
                .description(description)
                .register(registry);
    }

    private synchronized int count(Tags tags) {
        if (clock.getAsLong() - expiryNanos >= 0) {
            expiryNanos = clock.getAsLong() + CACHE_NANOS;
            counts = new LinkedHashMap<>();
            alarms.get().forEach(it -> counts.merge(it, 1, Integer::sum));
            series.register(counts.keySet().stream()
                    .limit(MAX_ALARMS)
                    .<MultiGauge.Row<?>>map(it -> MultiGauge.Row.of(it, () -> count(it)))
                    .toList());
        }
        return counts.getOrDefault(tags, 0);
    }

    private static Tags tags(String kind, String service) {
        return Tags.of("kind", kind.toLowerCase(Locale.ROOT), "gossip.service", service.toLowerCase(Locale.ROOT));
    }
}
