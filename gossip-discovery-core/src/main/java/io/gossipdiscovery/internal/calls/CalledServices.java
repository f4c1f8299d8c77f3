package io.gossipdiscovery.internal.calls;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.model.Subscription;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The services that a member or a client calls, and what is wrong with those calls. Thread-safe. No method blocks. */
public final class CalledServices {
    private final List<ServiceCalls<?>> services;
    private final PingSweep pings;
    private final MissingServiceTracker missingServices = new MissingServiceTracker();
    private volatile List<Unresponsive> unresponsive = List.of();
    private volatile List<DownService> down = List.of();
    private volatile boolean avoidsUnresponsive = true;

    /**
     * Creates the list.
     *
     * @param services the thread-safe list in which the services are kept
     * @param scheduler has the {@linkplain #pings sweep} run after the given number of nanoseconds. It must not block
     */
    public CalledServices(List<ServiceCalls<?>> services, LongConsumer scheduler) {
        this.services = services;
        pings = new PingSweep(services, scheduler);
    }

    /**
     * Adds a service until the subscription is closed. The node then pings the instances that keep its calls waiting,
     * and includes its problems in its own.
     */
    public Subscription add(ServiceCalls<?> calls) {
        calls.onStart = pings::callStarted;
        services.add(calls);
        return () -> services.remove(calls);
    }

    /** Returns a live view of the services. */
    public List<ServiceCalls<?>> list() {
        return Collections.unmodifiableList(services);
    }

    /** Returns the calls to a service, whose name may have any case. */
    public Stream<ServiceCalls<?>> of(String service) {
        return ServiceCalls.named(service, services);
    }

    public PingSweep pings() {
        return pings;
    }

    /** Returns the tracker to which load balancers report where they have found an instance for each call. */
    public MissingServiceTracker missingServices() {
        return missingServices;
    }

    /** Returns whether an overdue ping takes away the turns of an instance in the gRPC channels of this node. */
    public boolean avoidsUnresponsive() {
        return avoidsUnresponsive;
    }

    public void setAvoidsUnresponsive(boolean avoids) {
        avoidsUnresponsive = avoids;
    }

    /** Returns the services that have been called recently, except for those whose calls go to another registry or the fallback. */
    public List<String> calledThroughGossip(Instant now, long nowNanos) {
        List<String> elsewhere = missingServices.list(now).stream()
                .filter(it -> it.found() != MissingServiceTracker.Found.NOWHERE)
                .map(MissingServiceTracker.Tries::service)
                .toList();
        return services.stream()
                .filter(it -> it.isActive(nowNanos))
                .map(ServiceCalls::service)
                .filter(it -> elsewhere.stream().noneMatch(it::equalsIgnoreCase))
                .toList();
    }

    /** Returns the statistics of the outliers among the instances of a service. */
    public Map<Target, CallStatistics> outliers(String service, long nowNanos) {
        Map<Target, CallStatistics> all = new HashMap<>();
        of(service).filter(it -> !it.faults().isEmpty()).forEach(it -> all.putAll(it.statistics(nowNanos)));
        all.values().removeIf(it -> it.outlier().isEmpty());
        return all;
    }

    /** Returns whether a service has answered this application in the last 30 seconds. */
    public boolean isAnswering(String service, long nowNanos) {
        return hasAnsweredSince(service, nowNanos - CalledInstance.SILENCE_NANOS);
    }

    private boolean hasAnsweredSince(String service, long nanos) {
        return of(service).anyMatch(it -> it.hasAnsweredSince(nanos));
    }

    /** Returns the instances that were up at the last review, but had long left the calls unanswered. */
    public List<Unresponsive> unresponsive() {
        return unresponsive;
    }

    /** Returns the services that were down for this application at the last review. */
    public List<DownService> downServices() {
        return down;
    }

    /**
     * Forgets what is outdated, and updates {@link #unresponsive} and {@link #downServices}. Call this every few seconds.
     *
     * @param certain a cause that needs no confirmation, or null. An outage with this cause is reported at once,
     *     instead of after 30 seconds
     */
    public void review(Catalog catalog, DownService.@Nullable Cause certain, long nowNanos) {
        unresponsive = services.stream()
                .flatMap(it -> it.review(catalog, nowNanos).stream())
                .distinct()
                .sorted(Comparator.comparing(it -> it.entry().node()))
                .toList();
        Map<String, DownService> all = new TreeMap<>();
        for (ServiceCalls<?> calls : services) {
            calls.outage(catalog, nowNanos)
                    .filter(it -> it.length().toNanos() >= CalledInstance.SILENCE_NANOS || it.cause() == certain)
                    .filter(it -> !hasAnsweredSince(
                            it.service(), nowNanos - it.length().toNanos() + 1))
                    .ifPresent(it -> all.putIfAbsent(it.service().toLowerCase(Locale.ROOT), it));
        }
        down = List.copyOf(all.values());
    }
}
