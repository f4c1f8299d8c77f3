package io.gossipdiscovery.spring.sites;

import io.gossipdiscovery.sites.internal.link.LinkCounters;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

/** Publishes the counters of the links as {@code gossip.links.*}. */
final class LinkMeters implements MeterBinder {
    private final GossipLinks links;

    LinkMeters(GossipLinks links) {
        this.links = links;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        for (String name : new LinkCounters().snapshot().keySet()) {
            FunctionCounter.builder("gossip.links." + name, links, it -> count(it, name))
                    .register(registry);
        }
    }

    private static long count(GossipLinks links, String name) {
        return links.running().map(it -> it.counters().getOrDefault(name, 0L)).orElse(0L);
    }
}
