package io.gossipdiscovery.sites.internal.imports;

import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.sites.internal.link.LinkNetwork;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Periodically connects to the instances imported from one site, so that operators learn in advance
 * if a failover would not work. It only reports failures, and never removes an instance. Not
 * thread-safe.
 */
final class ImportReachabilityCheck {
    /**
     * The minimum time between two probes of a service. Its instances are probed in round robin.
     */
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * The pause after a probe that has only confirmed what was known. It keeps a link with many
     * services from flooding the other site with connections.
     */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LinkNetwork network;
    private final Map<String, Service> services = new TreeMap<>();
    private boolean isProbing;
    private long pausedUntilNanos;

    private static final class Service {
        List<Instance> imports = List.of();
        long dueNanos;
        int position;

        /** The number of probes in a row that have failed, up to {@link TcpProbe#MAX_SILENT}. */
        int failures;

        Service(long nowNanos) {
            dueNanos = nowNanos + INTERVAL_NANOS;
        }

        /** Returns false if the service has begun to fail, but is not reported yet. */
        boolean isSettled() {
            return failures == 0 || failures == TcpProbe.MAX_SILENT;
        }
    }

    ImportReachabilityCheck(LinkNetwork network, long nowNanos) {
        this.network = network;
        pausedUntilNanos = nowNanos;
    }

    void update(Collection<Instance> imports, long nowNanos) {
        Map<String, List<Instance>> byService = imports.stream()
                .filter(Instance::canBeProbed)
                .collect(Collectors.groupingBy(it -> it.key().service()));
        services.keySet().retainAll(byService.keySet());
        byService.forEach((name, all) -> services.computeIfAbsent(name, any -> new Service(nowNanos)).imports = all);
    }

    /**
     * Starts the probe that is due, unless one is running or the check is paused. Services that
     * have begun to fail go first.
     */
    void tick(long nowNanos) {
        if (!isProbing && nowNanos - pausedUntilNanos >= 0) {
            services.values().stream()
                    .filter(it -> nowNanos - it.dueNanos >= 0)
                    .min(Comparator.comparing(Service::isSettled).thenComparingLong(it -> it.dueNanos - nowNanos))
                    .ifPresent(it -> probe(it, nowNanos));
        }
    }

    private void probe(Service service, long nowNanos) {
        service.dueNanos = nowNanos + INTERVAL_NANOS;
        service.position = (service.position + 1) % service.imports.size();
        network.probe(service.imports.get(service.position), result -> {
            isProbing = false;
            int before = service.failures;
            if (result != Result.LOCAL_ERROR) {
                service.failures = result == Result.ACCEPTED ? 0 : Math.min(before + 1, TcpProbe.MAX_SILENT);
            }
            if (service.failures == before) {
                pausedUntilNanos = nowNanos + PAUSE_NANOS;
            }
        });
        isProbing = true;
    }

    /**
     * Returns the imported services to which this node has failed to connect several times in a
     * row.
     */
    List<String> unreachable() {
        return services.entrySet().stream()
                .filter(it -> it.getValue().failures >= TcpProbe.MAX_SILENT)
                .map(Map.Entry::getKey)
                .toList();
    }
}
