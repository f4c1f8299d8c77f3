package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/** The Micrometer meters that describe the load balancer of each called service. Thread-safe. */
public final class BalancerMeters {

    /**
     * The balancers behind the meters with each set of tags. Spring creates separate balancers for service names that
     * differ only in case, and these share their meters.
     */
    private final Map<Tags, List<ServiceBalancer>> balancersByTags = new ConcurrentHashMap<>();

    /** Adds a balancer to the meters with these tags. */
    public void bind(ServiceBalancer balancer, Tags tags, MeterRegistry registry) {
        List<ServiceBalancer> balancers = new CopyOnWriteArrayList<>(List.of(balancer));
        List<ServiceBalancer> earlier = balancersByTags.putIfAbsent(tags, balancers);
        if (earlier != null) {
            earlier.add(balancer);
            return;
        }
        sum("gossip.ejections", tags, balancers, it -> it.ejections)
                .description("Times that this application stopped calling an instance, because it could not connect")
                .register(registry);
        sum("gossip.retries", tags, balancers, it -> it.retries)
                .description("Times that the load balancer chose an instance after a failed attempt")
                .register(registry);
        sum("gossip.fallback.calls", tags, balancers, it -> it.fallbackCalls)
                .description("Calls that this application sent to the fallback address")
                .register(registry);
    }

    private static FunctionCounter.Builder<List<ServiceBalancer>> sum(
            String name, Tags tags, List<ServiceBalancer> parts, Function<ServiceBalancer, LongAdder> count) {
        return FunctionCounter.builder(
                        name,
                        parts,
                        all -> all.stream().map(count).mapToLong(LongAdder::sum).sum())
                .tags(tags);
    }
}
