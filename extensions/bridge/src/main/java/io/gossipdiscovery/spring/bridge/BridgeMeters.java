package io.gossipdiscovery.spring.bridge;

import io.gossipdiscovery.bridge.internal.Bridge;
import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

/** Publishes the counters of the bridge as {@code gossip.bridge.*}. */
final class BridgeMeters implements MeterBinder {
    private final GossipBridge bridge;

    BridgeMeters(GossipBridge bridge) {
        this.bridge = bridge;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder(
                        "gossip.bridge.ready",
                        bridge,
                        it -> it.running().filter(Bridge::isReady).isPresent() ? 1 : 0)
                .description("1 if the bridge knows the services and answers its clients")
                .register(registry);
        for (String name : new BridgeCounters().snapshot().keySet()) {
            FunctionCounter.builder(
                            "gossip.bridge." + name.replace('_', '.'),
                            bridge,
                            it -> count(it, name))
                    .register(registry);
        }
    }

    private static long count(GossipBridge bridge, String name) {
        return bridge.running().map(it -> it.counters().getOrDefault(name, 0L)).orElse(0L);
    }
}
