package io.gossipdiscovery.spring.internal.monitoring;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.diagnostics.HistoryEntry;
import io.gossipdiscovery.diagnostics.HistoryEntry.Kind;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.routing.CallHistory.Target;
import io.gossipdiscovery.routing.CallStatistics;
import io.gossipdiscovery.routing.CallStatistics.State;
import io.gossipdiscovery.routing.FailOver;
import io.gossipdiscovery.routing.Route;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.discovery.EventMember;
import io.gossipdiscovery.spring.internal.node.DaemonThreads;
import io.gossipdiscovery.spring.node.GossipNode;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Says which instances get fewer calls from this application, and why. Logs when that begins and
 * ends, and when calls leave the site. Thread-safe. Its thread runs only while there are calls, or
 * avoided instances.
 *
 * <p>The balancer tries a bad instance again from time to time, and calls it normal meanwhile. This
 * class joins what comes before and after such a try to one period.
 */
public final class AvoidedInstances
        implements LoadBalancerLifecycle<Object, Object, ServiceInstance>, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AvoidedInstances.class);

    /** A longer break ends a period. A try without an answer takes 10 s. */
    private static final long MAX_BREAK_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** Minimum time between two events about one member, so that they displace no others. */
    private static final Duration EVENT_INTERVAL = Duration.ofMinutes(10);

    private final GossipNode node;
    private final ApplicationRouting routing;
    private final Map<Target, Period> periods = new ConcurrentHashMap<>();
    private final ScheduledExecutorService thread = DaemonThreads.named("gossip-avoided");
    private final FailOverLog failOverLog = new FailOverLog();
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    public AvoidedInstances(GossipNode node, ApplicationRouting routing) {
        this.node = node;
        this.routing = routing;
    }

    /** Returns the figures of a service's instances. Empty if this application does not call it. */
    public List<InstanceFigures> figures(String service, long nowNanos) {
        return figures(routing.router().route(node.catalog(), service, nowNanos), nowNanos);
    }

    /** Returns the figures of the instances of a route, also of those that it leaves out. */
    public List<InstanceFigures> figures(Route route, long nowNanos) {
        List<InstanceFigures> callable = read(route.entries(), nowNanos);
        List<InstanceFigures> all = new ArrayList<>();
        for (InstanceFigures it : callable) {
            all.add(it.state() == State.NORMAL ? it : compare(it, callable));
        }
        read(route.leftOut().keySet(), nowNanos).forEach(it -> all.add(normal(it)));
        return all;
    }

    private List<InstanceFigures> read(Iterable<CatalogEntry> entries, long nowNanos) {
        List<InstanceFigures> all = new ArrayList<>();
        Set<Target> remote = new HashSet<>();
        for (CatalogEntry entry : entries) {
            if (entry.site().isPresent() && !remote.add(Target.of(entry.instance()))) {
                continue; // a route may list an ingress several times
            }
            routing.balancer()
                    .statistics(Target.of(entry.instance()), nowNanos)
                    .ifPresent(seen -> all.add(withPeriod(entry, seen, nowNanos)));
        }
        return all;
    }

    private InstanceFigures withPeriod(CatalogEntry entry, CallStatistics seen, long nowNanos) {
        Period period = periods.get(Target.of(entry.instance()));
        if (period != null && !period.isOver(nowNanos)) {
            Duration length = Duration.ofNanos(Math.max(0, nowNanos - period.firstNanos));
            if (InstanceFigures.isAvoided(seen.state())) {
                return new InstanceFigures(entry, seen, seen.state(), length, null);
            }
            // Each call that ends changes the average time.
            if (seen.time().equals(period.last.seen().time())) {
                return new InstanceFigures(entry, seen, period.last.state(), length, null);
            }
        }
        return new InstanceFigures(entry, seen, seen.state(), seen.avoidedFor(), null);
    }

    /** An instance gets fewer calls only as long as a better one in its site can take them. */
    private static InstanceFigures compare(InstanceFigures own, List<InstanceFigures> callable) {
        List<InstanceFigures> others =
                callable.stream()
                        .filter(it -> it != own && it.entry().site().equals(own.entry().site()))
                        .toList();
        if (others.stream()
                .allMatch(it -> own.isAvoided() ? it.isAvoided() : it.state() == own.state())) {
            return normal(own);
        }
        String why = own.comparedWith(others);
        return new InstanceFigures(own.entry(), own.seen(), own.state(), own.avoidedFor(), why);
    }

    private static InstanceFigures normal(InstanceFigures it) {
        return new InstanceFigures(it.entry(), it.seen(), State.NORMAL, Duration.ZERO, null);
    }

    @Override
    public void onStart(Request<Object> request) {
        scheduleReview();
    }

    @Override
    public void onStartRequest(
            Request<Object> request, @Nullable Response<ServiceInstance> chosen) {}

    @Override
    public void onComplete(CompletionContext<Object, ServiceInstance, Object> outcome) {}

    private void scheduleReview() {
        if (!isScheduled.get() && isScheduled.compareAndSet(false, true)) {
            thread.schedule(
                    () -> {
                        isScheduled.set(false);
                        review(System.nanoTime());
                        if (!periods.isEmpty() || !failOverLog.isEmpty()) {
                            scheduleReview();
                        }
                    },
                    1,
                    TimeUnit.SECONDS);
        }
    }

    /** Begins, extends and ends the periods. Only one thread may run it. */
    void review(long nowNanos) {
        Catalog catalog = node.catalog();
        List<InstanceFigures> avoided = new ArrayList<>();
        Set<Target> callable = new HashSet<>();
        Map<String, FailOver> failOvers = new HashMap<>();
        Set<String> services = new LinkedHashSet<>(catalog.services());
        catalog.sites().forEach(site -> services.addAll(site.services()));
        for (String service : services) {
            if (isCalled(catalog.all(service), nowNanos)
                    || isCalled(catalog.remote(service), nowNanos)) {
                Route route = routing.router().route(catalog, service, nowNanos);
                route.failOver().ifPresent(it -> failOvers.put(service, it));
                route.entries().forEach(it -> callable.add(Target.of(it.instance())));
                figures(route, nowNanos).stream()
                        .filter(
                                it ->
                                        it.isAvoided()
                                                && InstanceFigures.isAvoided(it.seen().state()))
                        .forEach(avoided::add);
            }
        }
        periods.forEach(
                (target, period) -> {
                    if (period.isOver(nowNanos)) {
                        periods.remove(target);
                        // If it has died or was ejected, the log has said that.
                        if (period.last.isLasting() && callable.contains(target)) {
                            logEnd(period.last);
                        }
                    }
                });
        avoided.forEach(it -> extend(it, nowNanos));
        failOverLog.review(failOvers, nowNanos);
    }

    /** Keeps the application's filters from running for services that it does not call. */
    private boolean isCalled(List<CatalogEntry> entries, long nowNanos) {
        return entries.stream()
                .map(it -> routing.balancer().statistics(Target.of(it.instance()), nowNanos))
                .anyMatch(seen -> seen.isPresent());
    }

    private void extend(InstanceFigures it, long nowNanos) {
        Period period = new Period(nowNanos - it.avoidedFor().toNanos(), nowNanos, it);
        Period before = periods.put(Target.of(it.entry().instance()), period);
        if (it.isLasting() && (before == null || !before.last.isLasting())) {
            log.atInfo()
                    .addKeyValue("instance", name(it))
                    .addKeyValue(
                            it.entry().site().isEmpty() ? "member" : "site",
                            EventMember.where(it.entry()))
                    .log("Avoiding {} at {}: {}", name(it), address(it), it.why());
            node.running().ifPresent(running -> addEvent(running, it));
        }
    }

    private static void logEnd(InstanceFigures last) {
        log.atInfo()
                .addKeyValue("instance", name(last))
                .addKeyValue(
                        last.entry().site().isEmpty() ? "member" : "site",
                        EventMember.where(last.entry()))
                .log(
                        "No longer avoiding {} at {}, after {} s",
                        name(last),
                        address(last),
                        last.avoidedFor().toSeconds());
    }

    private static String name(InstanceFigures it) {
        return it.entry().instance().qualifiedService() + "/" + it.entry().instance().id();
    }

    private static String address(InstanceFigures it) {
        String host = it.entry().instance().host();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + it.entry().instance().port();
    }

    private static void addEvent(GossipDiscovery running, InstanceFigures it) {
        Instant now = Instant.ofEpochMilli(System.currentTimeMillis());
        for (HistoryEntry event : running.diagnostics().history()) {
            Member member = event.member();
            if (event.kind() == Kind.AVOIDED
                    && member != null
                    && member.id().equals(it.entry().node())
                    && (!it.entry().isHeld() || member.name().equals(it.entry().instance().name()))
                    && event.at().isAfter(now.minus(EVENT_INTERVAL))) {
                return;
            }
        }
        EventMember.of(running, it.entry()).stream()
                .map(member -> new HistoryEntry(now, Kind.AVOIDED, member).withDetail(it.why()))
                .forEach(running.diagnostics()::addToHistory);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    /** The time in which an instance was avoided, and its figures at the end of that time. */
    private record Period(long firstNanos, long lastNanos, InstanceFigures last) {
        boolean isOver(long nowNanos) {
            return nowNanos - lastNanos > MAX_BREAK_NANOS;
        }
    }
}
