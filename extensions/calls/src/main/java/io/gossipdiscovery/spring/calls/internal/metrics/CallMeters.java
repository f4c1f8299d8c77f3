package io.gossipdiscovery.spring.calls.internal.metrics;

import io.gossipdiscovery.calls.internal.NamedBalancer;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.spring.internal.actuator.GossipMeters;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.springframework.aop.framework.AopInfrastructureBean;

/** The meter {@code gossip.calls}, which counts the calls of all load balancers by service and outcome. Thread-safe. */
public final class CallMeters implements MeterBinder, AopInfrastructureBean {

    private final GossipMeters meters;
    private final List<MeterRegistry> registries = new ArrayList<>();

    /** The counts outlive nodes and gRPC channels. */
    private final Map<Tags, Map<Outcome, LongAdder>> calls = new HashMap<>();

    public CallMeters(GossipMeters meters) {
        this.meters = meters;
    }

    @Override
    public synchronized void bindTo(MeterRegistry registry) {
        registries.add(registry);
        calls.forEach((tags, counts) -> bind(registry, tags, counts));
    }

    /** Counts the calls of a load balancer from now on. */
    public synchronized void count(NamedBalancer of) {
        var counts = calls.computeIfAbsent(meters.counterTagsOf(of.service()), this::newCounts);
        of.window()
                .setOutcomeListener(it -> Objects.requireNonNull(counts.get(it)).increment());
    }

    /** All outcomes start at zero, because Prometheus sees no increase in the first sample of a series. */
    private Map<Outcome, LongAdder> newCounts(Tags tags) {
        Map<Outcome, LongAdder> counts = new EnumMap<>(Outcome.class);
        Stream.of(Outcome.SUCCESS, Outcome.REDIRECT, Outcome.CLIENT_ERROR, Outcome.ERROR)
                .forEach(it -> counts.put(it, new LongAdder()));
        registries.forEach(it -> bind(it, tags, counts));
        return counts;
    }

    private static void bind(MeterRegistry registry, Tags tags, Map<Outcome, LongAdder> counts) {
        for (var it : counts.entrySet()) {
            FunctionCounter.builder("gossip.calls", it.getValue(), LongAdder::sum)
                    .tags(tags)
                    .tag("outcome", it.getKey().name().toLowerCase(Locale.ROOT))
                    .description("Attempts to call a service, by outcome: success, redirect, client_error or error")
                    .register(registry);
        }
    }
}
