package io.gossipdiscovery.spring.internal.actuator;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.balancer.CallStatistics;
import io.gossipdiscovery.internal.balancer.CallStatistics.Outlier;
import io.gossipdiscovery.internal.balancer.Ejection;
import io.gossipdiscovery.internal.balancer.Snapshot;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.catalog.ClientView;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.common.SimilarNames;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.internal.report.Explanation.Status;
import io.gossipdiscovery.internal.report.TerminatedInstance;
import io.gossipdiscovery.internal.report.TerminatedInstance.Cause;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor.EjectionDescriptor;
import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor.FiguresDescriptor;
import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor.InstanceDescriptor;
import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor.MemberDescriptor;
import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor.RegistrarDescriptor;
import io.gossipdiscovery.spring.internal.actuator.ExplanationDescriptor.CallDescriptor;
import io.gossipdiscovery.spring.internal.actuator.ServiceDescriptor.EndDescriptor;
import io.gossipdiscovery.spring.internal.actuator.ServiceDescriptor.ServiceState;
import io.gossipdiscovery.spring.internal.actuator.SitesDescriptor.FailoverDescriptor;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.monitoring.MissingServiceTracker;
import io.gossipdiscovery.spring.internal.monitoring.MissingServiceTracker.Found;
import io.gossipdiscovery.spring.internal.monitoring.MissingServiceTracker.Tries;
import io.gossipdiscovery.spring.internal.registration.GossipServiceRegistry;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the members, instances and sites that a node knows at one moment. */
final class ClusterDescriber {
    /**
     * Maximum number of recently stopped instances that are reported for a service. Older ones are
     * omitted.
     */
    private static final int MAX_ENDED = 10;

    /**
     * Of the members that have left, only this many recent ones are described. Dead members have no
     * limit, which would understate an outage.
     */
    static final int MAX_DEPARTED = 50;

    private final RunningNode running;
    private final @Nullable GossipServiceRegistry registry;
    private final ApplicationRouting routing;
    private final List<Member> members;
    private final Catalog catalog;
    private final Function<String, Selection> selections;
    private final long nowNanos = System.nanoTime();
    private final Instant now = Instant.ofEpochMilli(System.currentTimeMillis());

    /** The routing decision for each instance in the catalog. */
    private final Map<Key, Answer> answers = new HashMap<>();

    private final List<CatalogEntry> localEntries = new ArrayList<>();
    private final Map<Key, Figures> figures = new LinkedHashMap<>();

    /** The instances that stopped in the last hour, keyed by service name, most recent first. */
    private final Map<String, List<TerminatedInstance>> ended =
            new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private final Map<String, Tries> tries = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    ClusterDescriber(
            RunningNode running,
            @Nullable GossipServiceRegistry registry,
            ApplicationRouting routing,
            MissingServiceTracker called) {
        this.running = running;
        this.registry = registry;
        this.routing = routing;
        members = running.members();
        // Read the stopped instances after the members. An instance is recorded as stopped before
        // it is removed from the members, so one that stops right now appears in at least one of
        // the two lists.
        for (TerminatedInstance it : running.diagnostics().terminatedInstances()) {
            ended.computeIfAbsent(it.instance().service(), name -> new ArrayList<>()).add(0, it);
        }
        catalog = running.catalog();
        Router local = routing.router().withoutFailover();
        Map<String, Selection> known = new HashMap<>();
        selections =
                service ->
                        known.computeIfAbsent(
                                service,
                                name ->
                                        isInOtherRegistry(name)
                                                ? local.select(catalog, name)
                                                : routing.select(catalog, name, nowNanos));
        called.list(now).forEach(it -> tries.put(it.service(), it));
        for (String service : catalog.services()) {
            addRoute(service);
            catalog.all(service).stream()
                    .filter(it -> it.site().isEmpty())
                    .forEach(localEntries::add);
        }
    }

    private Set<NodeId> olderDepartures() {
        Map<NodeId, Instant> times = new HashMap<>();
        for (Member it : members) {
            if (it.status() == MemberStatus.LEFT) {
                Instant since = running.diagnostics().status(it.id().address()).since();
                times.put(it.id(), Objects.requireNonNullElse(since, Instant.MIN));
            }
        }
        return times.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .skip(MAX_DEPARTED)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /**
     * Returns whether the latest call to the service found its instance in another registry, such
     * as Eureka, rather than in gossip.
     */
    private boolean isInOtherRegistry(String service) {
        Tries tried = tries.get(service);
        return tried != null && tried.found() == Found.IN_OTHER_REGISTRY;
    }

    private void addRoute(String service) {
        Selection selection = selections.apply(service);
        Optional<Snapshot> calls =
                routing.balancer(service).map(it -> it.balancer().snapshot(nowNanos));
        Set<Target> shown = new HashSet<>();
        BiConsumer<CatalogEntry, @Nullable InstanceState> add =
                (entry, reason) -> {
                    Target target = Target.of(entry.instance());
                    Ejection ejection = calls.map(it -> it.ejections().get(target)).orElse(null);
                    answers.put(Key.of(entry), new Answer(entry.state(), reason, ejection));
                    CallStatistics seen = calls.map(it -> it.statistics().get(target)).orElse(null);
                    if (seen != null && shown.add(target)) {
                        // Statistics are kept per address, so report them only for the first entry
                        // with this address.
                        figures.put(Key.of(entry), new Figures(entry, seen));
                    }
                };
        selection.entries().forEach(entry -> add.accept(entry, null));
        selection.leftOut().forEach(add);
        selection.remoteLeftOut().forEach(add);
    }

    /**
     * Returns a hash of the information that the actuator endpoint reports in addition to the
     * catalog, such as the instances that the load balancer avoids. The endpoint uses the hash to
     * tell whether anything has changed since a client's previous request.
     */
    int version() {
        int hash = ended.values().stream().mapToInt(List::size).sum();
        for (Tries it : tries.values()) {
            List<TerminatedInstance> ends = ended.getOrDefault(it.service(), List.of());
            boolean isAfterEnd = ends.isEmpty() || it.last().isAfter(ends.get(0).at());
            hash += Objects.hash(it.service(), it.found(), it.first(), isAfterEnd);
        }
        for (Map.Entry<Key, Answer> it : answers.entrySet()) {
            Ejection ejection = it.getValue().ejection;
            int state =
                    Objects.hash(
                            it.getValue().state,
                            it.getValue().reason,
                            ejection == null ? 0 : ejection.sinceNanos());
            hash += it.getKey().hashCode() * state;
        }
        for (Figures it : figures.values()) {
            hash +=
                    it.seen
                            .outlier()
                            .map(outlier -> Objects.hash(Key.of(it.entry), outlier.sinceNanos()))
                            .orElse(0);
        }
        return hash;
    }

    /**
     * Returns statistics about this application's recent calls to each instance in the local site.
     */
    List<FiguresDescriptor> figures() {
        return figures.values().stream()
                .filter(it -> it.entry().site().isEmpty())
                .map(it -> FiguresDescriptor.of(it.entry.instance().service(), it.entry, it.seen))
                .toList();
    }

    @Nullable SitesDescriptor sites() {
        return SitesDescriptor.of(catalog, members, selections);
    }

    /**
     * Describes this application's failed attempts to connect to a member. It reports on the first
     * of the member's instances that is excluded from load balancing because of connection
     * failures. Returns null if no instance is excluded.
     */
    @Nullable CallDescriptor calls(Member member) {
        return member.instances().stream()
                .flatMap(it -> Stream.ofNullable(answers.get(new Key(member.id(), it.key()))))
                .flatMap(it -> Stream.ofNullable(it.ejection))
                .map(
                        it ->
                                new CallDescriptor(
                                        it.failures(),
                                        instant(it.lastNanos()),
                                        it.failure().name()))
                .findFirst()
                .orElse(null);
    }

    List<MemberDescriptor> members() {
        Set<NodeId> omitted = olderDepartures();
        return members.stream()
                .filter(it -> !omitted.contains(it.id()))
                .map(
                        it ->
                                MemberDescriptor.of(
                                        it, running.diagnostics().explain(it.id().address())))
                .toList();
    }

    /** Returns the instances by service. Their order is the same on all nodes. */
    Map<String, List<InstanceDescriptor>> services() {
        Map<String, List<InstanceDescriptor>> services =
                new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Function<String, List<InstanceDescriptor>> listOf =
                service -> services.computeIfAbsent(service, name -> new ArrayList<>());
        for (Member member : members.stream().sorted(Comparator.comparing(Member::id)).toList()) {
            if (member.status() != MemberStatus.LEFT) {
                Status status = running.diagnostics().status(member.id().address());
                for (Instance it : member.instances()) {
                    describe(member, it, status).ifPresent(listOf.apply(it.service())::add);
                }
            }
        }
        Set<NodeId> ids = members.stream().map(Member::id).collect(Collectors.toSet());
        for (CatalogEntry it : localEntries) {
            if (it.isExternal() || !ids.contains(it.node())) {
                listOf.apply(it.instance().service()).add(describe(it.instance().service(), it));
            }
        }
        ended.forEach(
                (service, all) -> {
                    List<InstanceDescriptor> instances = listOf.apply(service);
                    all.stream()
                            .filter(it -> it.cause() == Cause.DIED || it.cause() == Cause.REPLACED)
                            .filter(it -> !ids.contains(it.node()))
                            .filter(
                                    it ->
                                            !answers.containsKey(
                                                    new Key(it.node(), it.instance().key())))
                            .filter(it -> !InstanceDescriptor.wasRestarted(it, instances, all))
                            .map(InstanceDescriptor::of)
                            .toList()
                            .forEach(instances::add);
                });
        // Add an empty list for each service that this application has tried to call but that has
        // no instances in the catalog. Do the same for each service that fails over to another site
        // and is not listed yet.
        Stream.concat(
                        tries.keySet().stream().filter(it -> catalog.all(it).isEmpty()),
                        catalog.services().stream()
                                .filter(it -> selections.apply(it).failover().isPresent()))
                .forEach(service -> services.putIfAbsent(service, List.of()));
        return services;
    }

    /**
     * Describes the services that have no running instance, and those whose instances the load
     * balancer finds in another registry, such as Eureka, or replaces by the fallback.
     */
    List<ServiceDescriptor> absent(Map<String, List<InstanceDescriptor>> services) {
        return services.keySet().stream()
                .map(name -> describe(name, services, List.of()))
                .filter(
                        it ->
                                it.state() == ServiceState.OTHER_REGISTRY
                                        || it.state() == ServiceState.FALLBACK
                                        || it.instances().stream()
                                                .noneMatch(ClusterDescriber::runs))
                .toList();
    }

    /** Describes the service with the given name, ignoring case. */
    Optional<ServiceDescriptor> service(String name) {
        Map<String, List<InstanceDescriptor>> services = services();
        List<CatalogEntry> all = catalog.all(name);
        if (!all.isEmpty() && all.get(0).site().isPresent()) {
            addRoute(name);
            services.put(name, all.stream().map(it -> describe(name, it)).toList());
        }
        return services.keySet().stream()
                .filter(name::equalsIgnoreCase)
                .findFirst()
                .map(known -> describe(known, services, catalog.remote(known)));
    }

    private ServiceDescriptor describe(
            String name,
            Map<String, List<InstanceDescriptor>> services,
            List<CatalogEntry> remote) {
        List<InstanceDescriptor> instances = services.getOrDefault(name, List.of());
        List<TerminatedInstance> ends = ended.getOrDefault(name, List.of());
        Instant lastEnd = ends.isEmpty() ? null : ends.get(0).at();
        Tries tried = tries.get(name);
        ServiceState state = state(instances, lastEnd, tried);
        FailoverDescriptor failover = FailoverDescriptor.of(selections.apply(name)).orElse(null);
        if (failover != null && failover.here() == 0) {
            state = failover.lastResort() ? ServiceState.NO_REPLY : ServiceState.FAILED_OVER;
        }
        List<String> similar = List.of();
        if (state == ServiceState.UNKNOWN) {
            List<String> known = new ArrayList<>(services.keySet());
            known.removeIf(it -> services.getOrDefault(it, List.of()).isEmpty() && !existed(it));
            catalog.sites().forEach(site -> known.addAll(site.services()));
            similar = SimilarNames.of(name, known);
        }
        Instant failingSince =
                tried != null && tried.found() == Found.NOWHERE ? tried.first() : null;
        return new ServiceDescriptor(
                name,
                state,
                instances.stream().anyMatch(ClusterDescriber::runs) ? null : lastEnd,
                state == ServiceState.CALLABLE || failover != null ? null : failingSince,
                instances,
                figures.values().stream()
                        .filter(it -> isListedUnder(name, it.entry().instance()))
                        .map(it -> FiguresDescriptor.of(name, it.entry, it.seen))
                        .toList(),
                ends.stream().limit(MAX_ENDED).map(EndDescriptor::of).toList(),
                similar,
                failover,
                remote.isEmpty() ? null : remote.stream().map(it -> describe(name, it)).toList());
    }

    private static boolean isListedUnder(String name, Instance instance) {
        return instance.qualifiedService().equalsIgnoreCase(name)
                || instance.service().equalsIgnoreCase(name)
                        && instance.remote().filter(Instance.Remote::isFailover).isPresent();
    }

    private boolean existed(String service) {
        Tries tried = tries.get(service);
        return ended.containsKey(service) || tried != null && tried.found() != Found.NOWHERE;
    }

    static ServiceState state(
            List<InstanceDescriptor> instances, @Nullable Instant lastEnd, @Nullable Tries tried) {
        if (instances.stream().anyMatch(it -> !it.state().mayHaveStopped() && it.callable())) {
            return ServiceState.CALLABLE;
        }
        if (tried != null
                && tried.found() == Found.IN_OTHER_REGISTRY
                && (lastEnd == null || tried.last().isAfter(lastEnd))) {
            return ServiceState.OTHER_REGISTRY;
        }
        if (tried != null && tried.found() == Found.AT_FALLBACK) {
            return ServiceState.FALLBACK;
        }
        if (instances.stream().anyMatch(InstanceDescriptor::callable)) {
            return ServiceState.NO_REPLY;
        }
        if (instances.stream().anyMatch(ClusterDescriber::runs)) {
            return ServiceState.NOT_CALLABLE;
        }
        return instances.isEmpty() && lastEnd == null
                ? ServiceState.UNKNOWN
                : ServiceState.NO_INSTANCE;
    }

    private static boolean runs(InstanceDescriptor instance) {
        return instance.state() != InstanceState.DEAD;
    }

    /**
     * Returns empty if the member is newer than the catalog, which does not have the instance yet.
     */
    private Optional<InstanceDescriptor> describe(Member member, Instance instance, Status status) {
        Optional<InstanceState> known =
                member.status() == MemberStatus.DEAD
                        ? Optional.of(InstanceState.DEAD)
                        : Optional.ofNullable(answers.get(new Key(member.id(), instance.key())))
                                .map(Answer::state);
        return known.map(
                state -> {
                    boolean isOfNode = state.mayHaveStopped() || state == InstanceState.FLAPPING;
                    Instant since =
                            isOfNode ? status.since() : status.instances().get(instance.key());
                    return describe(instance.service(), member.id(), instance, state, since, null);
                });
    }

    private InstanceDescriptor describe(String askedName, CatalogEntry entry) {
        Optional<Member> member =
                members.stream().filter(it -> it.id().equals(entry.node())).findAny();
        String name = member.map(Member::name).orElse(entry.node().address().toString());
        RegistrarDescriptor registrar =
                entry.isExternal() ? new RegistrarDescriptor(name, !entry.isRegistered()) : null;
        return describe(askedName, entry.node(), entry.instance(), entry.state(), null, registrar);
    }

    /**
     * Describes an instance, combining its state in gossip with the outcome of this application's
     * calls to it.
     */
    private InstanceDescriptor describe(
            String askedName,
            NodeId node,
            Instance instance,
            InstanceState known,
            @Nullable Instant knownSince,
            @Nullable RegistrarDescriptor registrar) {
        Answer answer = answers.get(new Key(node, instance.key()));
        EjectionDescriptor ejected =
                answer == null || answer.ejection == null ? null : ejection(answer.ejection);
        Figures called = figures.get(new Key(node, instance.key()));
        Outlier outlier = called == null ? null : called.seen.outlier().orElse(null);
        InstanceState state = known;
        Instant since = knownSince;
        if (ejected != null && !known.mayHaveStopped() && known != InstanceState.FLAPPING) {
            state = InstanceState.EJECTED;
            since = ejected.since();
        } else if (outlier != null && known == InstanceState.UP) {
            state = InstanceState.OUTLIER;
            since = instant(outlier.sinceNanos());
        }
        return new InstanceDescriptor(
                ClientView.of(askedName, instance).id(),
                instance.host(),
                instance.port(),
                instance.secure(),
                instance.version(),
                instance.metadata(),
                node.address().toString(),
                state,
                since,
                answer != null && answer.reason == null,
                answer == null ? null : answer.reason,
                registry == null ? null : registry.override(instance.key()).orElse(null),
                ejected,
                null,
                registrar);
    }

    private EjectionDescriptor ejection(Ejection ejection) {
        return new EjectionDescriptor(
                instant(ejection.sinceNanos()), ejection.failures(), ejection.failure().name());
    }

    private Instant instant(long nanos) {
        return now.minusMillis(TimeUnit.NANOSECONDS.toMillis(nowNanos - nanos));
    }

    private record Key(NodeId node, Instance.Key instance) {
        static Key of(CatalogEntry entry) {
            return new Key(entry.node(), entry.instance().key());
        }
    }

    /**
     * The routing decision for one instance.
     *
     * @param reason why the instance gets no calls, or null if it does get calls
     * @param ejection the connection failures for which the instance is excluded from load
     *     balancing, or null
     */
    private record Answer(
            InstanceState state, @Nullable InstanceState reason, @Nullable Ejection ejection) {}

    private record Figures(CatalogEntry entry, CallStatistics seen) {}
}
