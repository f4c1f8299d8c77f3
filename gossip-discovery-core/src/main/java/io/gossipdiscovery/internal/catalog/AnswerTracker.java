package io.gossipdiscovery.internal.catalog;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.catalog.ServiceAnswers.Unresponsive;
import io.gossipdiscovery.internal.swim.runtime.PingReply;
import io.gossipdiscovery.model.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/**
 * Holds the {@link ServiceAnswers} of each service that an application calls, and adds the evidence of pings to them: it
 * has the member of an instance probed if that instance has served nothing shortly after a call. A slow instance only
 * costs a ping.
 *
 * <p>This class has no clock and no thread. Thread-safe, but only one thread may {@link #sweep}.
 */
public final class AnswerTracker {
    /** How long a call may wait before it causes a ping. */
    static final long PATIENCE_NANOS = MILLISECONDS.toNanos(40);

    /** The time between two sweeps, each of which starts only a few probes. */
    static final long SWEEP_PAUSE_NANOS = MILLISECONDS.toNanos(50);

    private final Map<String, ServiceAnswers> services = new ConcurrentHashMap<>();
    private final AtomicBoolean isSweepScheduled = new AtomicBoolean();
    private final LongConsumer scheduler;

    private record Due(ServiceAnswers service, Silence silence, CatalogEntry entry) {}

    /**
     * Creates a tracker that knows no call yet.
     *
     * @param scheduler has {@link #sweep} called after the given number of nanoseconds. It must not block
     */
    public AnswerTracker(LongConsumer scheduler) {
        this.scheduler = scheduler;
    }

    /** Returns what is known about a service, whose name may have any case. */
    public ServiceAnswers of(String service) {
        return services.computeIfAbsent(
                service.toLowerCase(Locale.ROOT), name -> new ServiceAnswers(name, () -> schedule(PATIENCE_NANOS)));
    }

    /**
     * Reads the replies to the earlier probes, and starts those that are due. An instance then needs a new call to cause
     * another probe.
     *
     * @param probe probes some of the given members, and returns those that have to wait for the next sweep
     * @param replyOf tells whether the member of an entry has replied
     */
    public void sweep(
            Catalog catalog,
            UnaryOperator<Set<Address>> probe,
            Function<CatalogEntry, PingReply> replyOf,
            long nowNanos) {
        // The flag is cleared first, so that a concurrent call is either seen below or schedules its own sweep.
        isSweepScheduled.set(false);
        List<Due> due = new ArrayList<>();
        for (ServiceAnswers service : services.values()) {
            service.readReplies(replyOf);
            List<Silence> overdue = service.unprobedSince(nowNanos - PATIENCE_NANOS);
            Map<Target, CatalogEntry> entries = overdue.isEmpty() ? Map.of() : service.entriesOf(catalog);
            for (Silence it : overdue) {
                CatalogEntry entry = entries.get(it.target);
                if (entry == null) {
                    service.probing(it, null); // it has gone, or comes from another registry
                } else {
                    due.add(new Due(service, it, entry));
                }
            }
        }
        Set<Address> members = new TreeSet<>();
        due.forEach(it -> members.add(it.entry.node().address()));
        Set<Address> waiting = probe.apply(members);
        due.stream()
                .filter(it -> !waiting.contains(it.entry.node().address()))
                .forEach(it -> it.service.probing(it.silence, it.entry));
        if (services.values().stream().anyMatch(ServiceAnswers::awaitsProbes)) {
            schedule(SWEEP_PAUSE_NANOS);
        }
    }

    /** Forgets the scheduled sweep, which is lost when the event loop is replaced. */
    public void reset() {
        isSweepScheduled.set(false);
    }

    /** Forgets what is outdated, and returns the instances to report. Call this every few seconds. */
    public List<Unresponsive> review(Catalog catalog, long nowNanos) {
        return services.values().stream()
                .flatMap(it -> it.review(catalog, nowNanos).stream())
                .sorted(Comparator.comparing(it -> it.entry().node()))
                .toList();
    }

    /** Returns the services whose instances are listed, but have long answered no call, each with the length of that time. */
    public Map<String, Duration> outages(Catalog catalog, long nowNanos) {
        Map<String, Duration> all = new TreeMap<>();
        services.forEach((name, it) -> it.outage(catalog, nowNanos).ifPresent(length -> all.put(name, length)));
        return all;
    }

    /** Returns what is known about a service, if the application has called it. */
    public Optional<ServiceAnswers> find(String service) {
        return Optional.ofNullable(services.get(service.toLowerCase(Locale.ROOT)));
    }

    boolean isUnserved(Registration instance, long nowNanos) {
        ServiceAnswers service = services.get(instance.service());
        return service != null && service.isUnserved(instance.target, nowNanos);
    }

    private void schedule(long nanos) {
        if (!isSweepScheduled.get() && !isSweepScheduled.getAndSet(true)) {
            scheduler.accept(nanos);
        }
    }
}
