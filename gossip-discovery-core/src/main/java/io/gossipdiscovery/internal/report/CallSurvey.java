package io.gossipdiscovery.internal.report;

import static io.gossipdiscovery.internal.report.Sentences.byName;
import static io.gossipdiscovery.internal.report.Sentences.names;

import static java.lang.String.CASE_INSENSITIVE_ORDER;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.balancer.CallCounts;
import io.gossipdiscovery.internal.balancer.CallSeries;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.report.CallGraph.Chart;
import io.gossipdiscovery.internal.report.CallGraph.Edge;
import io.gossipdiscovery.internal.report.CallGraph.FaultyInstance;
import io.gossipdiscovery.internal.report.CallGraph.Figures;
import io.gossipdiscovery.internal.report.CallGraph.Gap;
import io.gossipdiscovery.internal.report.CallGraph.Missing;
import io.gossipdiscovery.internal.report.CallGraph.ServiceCalls;
import io.gossipdiscovery.internal.report.CallReport.Callee;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.ProblemKind;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the members to ask for their {@link CallReport}, and finds out what the responses say
 * about the calls. A node or the command line does the asking. Not thread-safe.
 */
public final class CallSurvey {

    /** How many members are asked, unless there are more applications. Each gets at least one. */
    public static final int SAMPLE_SIZE = 64;

    /** The size of the sample even if there are more applications, some of which it then lacks. */
    static final int MAX_SAMPLE_SIZE = 256;

    private final Catalog catalog;
    private final Instant now;
    private final int members;
    private final List<Member> sample;
    private final List<Missing> missing = new ArrayList<>();

    private final List<MemberCalls> reports = new ArrayList<>();

    /** The services that each application offers. */
    private final Map<String, Set<String>> offered = new TreeMap<>(CASE_INSENSITIVE_ORDER);

    /** The earliest start of a responding member, by application. */
    private final Map<String, Instant> starts = new TreeMap<>(CASE_INSENSITIVE_ORDER);

    /**
     * Chooses the sample, in which the applications take turns. Old members come first, because
     * they remember the most calls, and because the sample then stays the same between surveys.
     *
     * @param all the members of a node, which is the first of them
     * @param now when the members are asked
     */
    public CallSurvey(List<Member> all, Catalog catalog, int sampleSize, Instant now) {
        this.now = now;
        this.catalog = catalog;
        List<Member> running =
                all.stream()
                        .filter(it -> mayRun(it, catalog))
                        .sorted(
                                Comparator.comparing((Member it) -> it != all.get(0))
                                        .thenComparing(it -> !isReplying(it))
                                        .thenComparing(it -> it.instances().isEmpty())
                                        .thenComparingLong(it -> it.id().generation()))
                        .toList();
        Map<String, Integer> counts = new TreeMap<>(CASE_INSENSITIVE_ORDER);
        Map<NodeId, Integer> turns = new HashMap<>();
        running.forEach(it -> turns.put(it.id(), counts.merge(applicationOf(it), 1, Integer::sum)));
        members = running.size();
        sample =
                running.stream()
                        .sorted(Comparator.comparing(it -> turns.get(it.id())))
                        .limit(Math.max(sampleSize, Math.min(counts.size(), MAX_SAMPLE_SIZE)))
                        .toList();
        sample.stream().filter(it -> !isReplying(it)).forEach(it -> add(it, Gap.SILENT));
    }

    /**
     * A member that was declared dead may still run and call while the catalog has its instance.
     */
    public static boolean mayRun(Member member, Catalog catalog) {
        return member.status().isLive()
                || member.status() == MemberStatus.DEAD
                        && serviceOf(member).stream()
                                .flatMap(it -> catalog.all(it).stream())
                                .anyMatch(it -> it.node().equals(member.id()));
    }

    private static boolean isReplying(Member member) {
        return member.status().isLive() && !member.isUnresponsive();
    }

    private static Optional<String> serviceOf(Member member) {
        return member.firstInstance()
                .map(Instance::service)
                .or(
                        () ->
                                member.laneInstances().stream()
                                        .findFirst()
                                        .map(it -> member.withLane(it.service())));
    }

    /** Until a member without a service has responded, it counts as an application of its own. */
    private static String applicationOf(Member member) {
        return serviceOf(member).orElse(member.name());
    }

    /** Returns the members to ask. The outcome for each must be passed to an {@code add} method. */
    public List<Member> toAsk() {
        return sample.stream().filter(CallSurvey::isReplying).toList();
    }

    /**
     * Returns the request for each member. Its buckets begin at the half minutes of this clock, so
     * that times and charts stay in place.
     */
    public ReadOnlyRequest.Calls request() {
        // The current second has begun, so it counts too.
        return new ReadOnlyRequest.Calls(
                Math.floorMod(now.getEpochSecond(), CallSeries.STEP_SECONDS) + 1);
    }

    public void add(Member member, Gap gap) {
        missing.add(new Missing(member.name(), applicationOf(member), gap));
    }

    public void add(Member member, CallReport report) {
        String application =
                serviceOf(member)
                        .orElse(
                                report.application().isEmpty()
                                        ? member.name()
                                        : report.application());
        if (report.isTruncated()) {
            missing.add(new Missing(member.name(), application, Gap.TRUNCATED));
        }
        member.instances()
                .forEach(
                        it ->
                                offered.computeIfAbsent(
                                                application,
                                                any -> new TreeSet<>(CASE_INSENSITIVE_ORDER))
                                        .add(it.service()));
        starts.merge(application, member.id().started(), (a, b) -> a.isBefore(b) ? a : b);
        report.services().forEach(it -> reports.add(new MemberCalls(member, application, it)));
    }

    /**
     * Returns the call graph, and the problems that only the calls show. {@link Diagnoser} adds the
     * other ones.
     */
    public Diagnosis evaluate() {
        List<MemberCalls> shared = reports.stream().filter(MemberCalls::isShared).toList();
        Outages outages = new Outages(shared, offered);
        List<Edge> edges =
                byName(reports.stream(), MemberCalls::application).values().stream()
                        .flatMap(it -> byName(it.stream(), MemberCalls::service).values().stream())
                        .map(it -> edge(it, outages.errorsOf(it.get(0).service())))
                        .toList();
        List<ServiceCalls> services =
                byName(
                                reports.stream().filter(it -> it.isShared() || it.isToLane()),
                                MemberCalls::service)
                        .values()
                        .stream()
                        .map(this::serviceCalls)
                        .toList();

        List<Problem> problems = new ArrayList<>(outages.problems(now));
        // How callers work around a service matters only if they succeed.
        byName(shared.stream(), MemberCalls::service)
                .forEach(
                        (service, all) -> {
                            if (outages.errorsOf(service)
                                    .filter(it -> it.finding().isSevere())
                                    .isEmpty()) {
                                detour(service, all)
                                        .or(() -> avoided(service, edges))
                                        .ifPresent(problems::add);
                            }
                        });
        unknownCalls().ifPresent(problems::add);
        unreachableFallbacks(shared).ifPresent(problems::add);
        Instant since = starts.values().stream().max(Comparator.naturalOrder()).orElse(now);
        return new Diagnosis(
                problems,
                new CallGraph(
                        now, members, sample.size(), List.copyOf(missing), since, edges, services));
    }

    private ServiceCalls serviceCalls(List<MemberCalls> all) {
        return new ServiceCalls(
                all.get(0).service(),
                lastMinute(all),
                Collections.max(startsOf(all)),
                Chart.of(MemberCalls.sum(all), request().phase(), now));
    }

    private Figures lastMinute(List<MemberCalls> all) {
        CallSeries series = MemberCalls.sum(all);
        CallCounts it = series.between(0, CallSeries.MINUTE);
        long uptime = Duration.between(Collections.min(startsOf(all)), now).toSeconds();
        int seconds = uptime > 0 && uptime < CallSeries.MINUTE ? (int) uptime : CallSeries.MINUTE;
        return new Figures(
                it.calls(), seconds, it.errors(), it.declined(), series.waiting(), it.meanMillis());
    }

    private static List<Instant> startsOf(List<MemberCalls> all) {
        return all.stream().map(it -> it.member().id().started()).toList();
    }

    private Edge edge(List<MemberCalls> all, Optional<BadCalls> errors) {
        MemberCalls first = all.get(0);
        // If other callers succeed, the failures of these say nothing about the instances.
        List<MemberCalls> broken =
                errors.filter(BadCalls::isOfCaller).map(BadCalls::affected).orElse(List.of());
        return new Edge(
                first.application(),
                first.service(),
                all.size(),
                errors.filter(it -> it.callers().contains(first.application())).isPresent(),
                lastMinute(all),
                now.minusMillis(
                        all.stream().mapToLong(it -> it.callee().idleMillis()).min().orElseThrow()),
                all.stream()
                        .filter(it -> it.isShared() && !broken.contains(it))
                        .flatMap(it -> faults(it.callee()))
                        .distinct()
                        .toList());
    }

    /** A caller that has not called since a process started knows only its predecessor. */
    private Stream<FaultyInstance> faults(Callee callee) {
        Instant lastCall = now.minusMillis(callee.idleMillis());
        List<FaultyInstance> found = new ArrayList<>();
        for (CallReport.Fault fault : callee.faults()) {
            for (CatalogEntry it : catalog.all(callee.service())) {
                if (Target.of(it.instance()).equals(new Target(fault.host(), fault.port()))
                        && (it.isExternal() || it.node().started().isBefore(lastCall))
                        && it.state() == InstanceState.UP) {
                    found.add(new FaultyInstance(it.instance().name(), fault.kind()));
                }
            }
        }
        return found.stream();
    }

    /**
     * A detour from healthy instances to the fallback is not reported, because the errors that
     * cause it have their own entry.
     */
    private Optional<Problem> detour(String service, List<MemberCalls> all) {
        boolean isHealthy = CatalogProblems.isHealthy(catalog.all(service));
        List<MemberCalls> diverted =
                all.stream()
                        .filter(it -> !it.callee().detour().isEmpty())
                        .filter(it -> !(isHealthy && it.callee().detour().equals(Callee.FALLBACK)))
                        .toList();
        if (diverted.isEmpty()) {
            return Optional.empty();
        }
        String where = names(diverted.stream().map(it -> it.callee().detour()));
        return Optional.of(
                new Problem(
                                where.equals(Callee.FALLBACK)
                                        ? ProblemKind.FALLBACK
                                        : ProblemKind.FAILOVER,
                                service,
                                false,
                                "Callers avoid the instances of " + service + ".",
                                "Calls from "
                                        + names(diverted.stream().map(MemberCalls::application))
                                        + " go to "
                                        + where
                                        + ".")
                        .about(List.of(service), null));
    }

    private static Optional<Problem> avoided(String service, List<Edge> edges) {
        List<Edge> avoiding =
                edges.stream()
                        .filter(
                                it ->
                                        !it.faults().isEmpty()
                                                && it.service().equalsIgnoreCase(service))
                        .toList();
        if (avoiding.isEmpty()) {
            return Optional.empty();
        }
        List<FaultyInstance> all = avoiding.stream().flatMap(it -> it.faults().stream()).toList();
        FaultyInstance first = all.get(0);
        boolean isOne = all.stream().allMatch(it -> it.instance().equals(first.instance()));
        String who =
                names(avoiding.stream().map(Edge::caller))
                        + (avoiding.size() == 1 ? " avoids " : " avoid ");
        return Optional.of(
                new Problem(
                                ProblemKind.INSTANCES_AVOIDED,
                                isOne ? first.instance() : service,
                                false,
                                who + names(all.stream().map(FaultyInstance::instance)) + ".",
                                (isOne ? "" : "One example is " + first.instance() + ". ")
                                        + Sentences.of(first.why()))
                        .about(List.of(service), null));
    }

    private static Optional<Problem> unreachableFallbacks(List<MemberCalls> reports) {
        List<MemberCalls> all =
                reports.stream().filter(it -> it.callee().isFallbackUnreachable()).toList();
        List<String> services = List.copyOf(byName(all.stream(), MemberCalls::service).keySet());
        if (services.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new Problem(
                                ProblemKind.FALLBACK_UNREACHABLE,
                                services.get(0),
                                false,
                                "The fallback address of "
                                        + names(services.stream())
                                        + " accepts no connection.",
                                "If gossip were switched off, calls from "
                                        + names(all.stream().map(MemberCalls::application))
                                        + " would fail. The log of the caller names the address.")
                        .about(services, null));
    }

    /** Returns a problem if no member of some application has answered. Lanes do not count. */
    private Optional<Problem> unknownCalls() {
        Set<String> absent =
                missing.stream()
                        .filter(it -> it.gap() != Gap.TRUNCATED)
                        .map(Missing::member)
                        .collect(Collectors.toSet());
        List<String> silent =
                sample.stream()
                        .filter(it -> it.lane().isEmpty() && absent.contains(it.name()))
                        .map(CallSurvey::applicationOf)
                        .filter(it -> !starts.containsKey(it))
                        .distinct()
                        .toList();
        if (silent.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new Problem(
                        ProblemKind.CALLS_UNKNOWN,
                        silent.get(0),
                        false,
                        "The calls of " + names(silent.stream()) + " are unknown.",
                        "No member has reported them."));
    }
}
