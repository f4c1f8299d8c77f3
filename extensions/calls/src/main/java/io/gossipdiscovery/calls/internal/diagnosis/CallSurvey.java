package io.gossipdiscovery.calls.internal.diagnosis;

import static io.gossipdiscovery.internal.report.Sentences.byName;
import static io.gossipdiscovery.internal.report.Sentences.names;
import static java.lang.String.CASE_INSENSITIVE_ORDER;

import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.calls.internal.metrics.CallReport;
import io.gossipdiscovery.calls.internal.metrics.CallReport.Callee;
import io.gossipdiscovery.calls.internal.metrics.GraphMetrics;
import io.gossipdiscovery.calls.internal.metrics.MemberCounts;
import io.gossipdiscovery.calls.internal.metrics.MemberCounts.Called;
import io.gossipdiscovery.calls.internal.metrics.MemberCounts.Served;
import io.gossipdiscovery.calls.internal.metrics.MemberGroup;
import io.gossipdiscovery.calls.internal.metrics.MemberSample;
import io.gossipdiscovery.calls.internal.metrics.ServiceCounts;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.report.Sentences;
import io.gossipdiscovery.internal.report.calls.CallGraph;
import io.gossipdiscovery.internal.report.calls.CallGraph.Edge;
import io.gossipdiscovery.internal.report.calls.CallGraph.FaultyInstance;
import io.gossipdiscovery.internal.report.calls.CallGraph.Gap;
import io.gossipdiscovery.internal.report.calls.CallGraph.Missing;
import io.gossipdiscovery.internal.report.calls.CallGraph.ServiceMetrics;
import io.gossipdiscovery.internal.report.calls.CallGraph.UncountedEdge;
import io.gossipdiscovery.internal.report.diagnosis.Diagnosis;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.ProblemKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the members to ask for their {@link CallReport}, and finds out what the responses say
 * about the calls. A node or the command line does the asking. Not thread-safe.
 */
public final class CallSurvey {

    private final Catalog catalog;
    private final Instant now;
    private final MemberSample sample;
    private final List<Missing> missing = new ArrayList<>();

    private final List<MemberCounts> reports = new ArrayList<>();

    /** The applications that call each service without counting, with one entry for each of their members. */
    private final Map<String, List<String>> uncounted = new TreeMap<>(CASE_INSENSITIVE_ORDER);

    /** The earliest start of a responding member, by application. */
    private final Map<String, Instant> starts = new TreeMap<>(CASE_INSENSITIVE_ORDER);

    /**
     * Chooses the members to ask.
     *
     * @param all the members that have the module. The asking node is the first of them and is always asked
     * @param isRequired says which members are asked beyond the {@link MemberSample}
     * @param now when the members are asked
     */
    public CallSurvey(List<Member> all, Catalog catalog, Predicate<Member> isRequired, Instant now) {
        this.now = now;
        this.catalog = catalog;
        sample = new MemberSample(all, catalog, isRequired.or(it -> it == all.get(0)), now);
        sample.members().stream().filter(it -> !MemberSample.isReplying(it)).forEach(it -> add(it, Gap.SILENT));
    }

    /** Returns the members to ask. The outcome for each must be passed to an {@code add} method. */
    public List<Member> toAsk() {
        return sample.members().stream().filter(MemberSample::isReplying).toList();
    }

    /** Returns the age in seconds at which a bucket of each report must begin. */
    public int phase() {
        return CallSeries.phaseAt(now);
    }

    public void add(Member member, Gap gap) {
        missing.add(new Missing(member.name(), MemberSample.applicationOf(member), gap));
    }

    /** Adds the encoded report of a member, or null if the member has not answered. */
    public void addResponse(Member member, byte @Nullable [] response) {
        if (response == null) {
            add(member, Gap.SILENT);
        } else {
            CallReport.decode(response).ifPresentOrElse(it -> add(member, it), () -> add(member, Gap.INVALID));
        }
    }

    public void add(Member member, CallReport report) {
        String application = MemberSample.serviceOf(member)
                .orElse(report.application().isEmpty() ? member.name() : report.application());
        if (report.isTruncated()) {
            missing.add(new Missing(member.name(), application, Gap.TRUNCATED));
        }
        starts.merge(application, member.id().started(), (a, b) -> a.isBefore(b) ? a : b);
        double weight = sample.weightOf(member);
        for (Callee it : report.services()) {
            Callee named = new Callee(asRegistered(it.service()), it.series(), it.idleMillis(), it.latestError())
                    .withRouting(it.hasFallenBack(), it.faults(), it.isFallbackUnreachable());
            reports.add(new Called(member, application, named, weight));
        }
        for (String service :
                byName(report.uncounted().stream(), this::asRegistered).keySet()) {
            uncounted.computeIfAbsent(service, any -> new ArrayList<>()).add(application);
        }
        if (!report.served().buckets().isEmpty()) {
            reports.add(new Served(member, application, report.served(), report.failures(), weight));
        }
    }

    /** A caller may spell a service differently. A gateway's discovery locator, for example, may use upper case. */
    private String asRegistered(String service) {
        return catalog.all(service).stream()
                .map(it -> it.instance().service())
                .filter(service::equalsIgnoreCase)
                .findFirst()
                .orElse(service);
    }

    /**
     * Returns the call graph, and the problems that only the calls show. {@link CallDiagnoser} adds the
     * other ones.
     */
    public Diagnosis evaluate() {
        List<ServiceCounts> counts = ServiceCounts.of(reports.stream(), uncounted::containsKey);
        List<ServiceAnomaly> anomalies = counts.stream()
                .flatMap(it -> Stream.of(Metric.values()).flatMap(metric -> ServiceAnomaly.of(it, metric).stream()))
                .sorted(ServiceAnomaly.WORST_FIRST)
                .toList();
        List<Edge> edges = counts.stream()
                .flatMap(it -> it.callers().parts().stream())
                .map(it -> edge(it, errorsOf(anomalies, it.first().service())))
                .sorted(Comparator.comparing(Edge::caller, CASE_INSENSITIVE_ORDER)
                        .thenComparing(Edge::service, CASE_INSENSITIVE_ORDER))
                .toList();
        List<ServiceMetrics> services = counts.stream()
                .map(it -> metricsOf(it, anomalies))
                .sorted(Comparator.comparing(ServiceMetrics::service, CASE_INSENSITIVE_ORDER))
                .toList();

        List<Problem> problems = new ArrayList<>(entries(anomalies, counts));
        for (ServiceCounts it : counts) {
            Optional<ServiceAnomaly> errors = errorsOf(anomalies, it.service());
            // How callers work around a service matters only if they succeed.
            if (errors.filter(ServiceAnomaly::isCritical).isEmpty()) {
                List<String> named = errors.map(ServiceAnomaly::outlierNames).orElse(List.of());
                detour(it.service(), it.callers().members())
                        .or(() -> avoided(it.service(), edges, named))
                        .ifPresent(problems::add);
            }
        }
        unknownCalls().ifPresent(problems::add);
        unreachableFallbacks(counts).ifPresent(problems::add);
        Instant since = starts.values().stream().max(Comparator.naturalOrder()).orElse(now);
        CallGraph graph = new CallGraph(
                now,
                sample.population(),
                sample.members().size(),
                List.copyOf(missing),
                since,
                edges,
                services,
                uncountedEdges());
        return new Diagnosis(CalleeOrder.sort(problems, graph), graph);
    }

    private List<Problem> entries(List<ServiceAnomaly> anomalies, List<ServiceCounts> counts) {
        Map<String, List<MemberGroup<Called>>> ownCalls = byName(
                counts.stream().flatMap(it -> it.callers().parts().stream()),
                it -> it.first().application());
        return byName(anomalies.stream(), ServiceAnomaly::owner).entrySet().stream()
                .map(it -> CallWording.entry(it.getValue(), ownCalls.getOrDefault(it.getKey(), List.of()), now))
                .toList();
    }

    private static Optional<ServiceAnomaly> errorsOf(List<ServiceAnomaly> anomalies, String service) {
        return anomalies.stream()
                .filter(it -> it.metric() == Metric.ERRORS && it.service().equalsIgnoreCase(service))
                .findFirst();
    }

    private List<UncountedEdge> uncountedEdges() {
        List<UncountedEdge> edges = new ArrayList<>();
        uncounted.forEach((service, callers) -> byName(callers.stream(), it -> it)
                .forEach((caller, members) -> edges.add(new UncountedEdge(caller, service, members.size()))));
        edges.sort(Comparator.comparing(UncountedEdge::caller, CASE_INSENSITIVE_ORDER));
        return List.copyOf(edges);
    }

    /** Prefers the counts of the callers, which outlast the instances and include the calls that found none. */
    private ServiceMetrics metricsOf(ServiceCounts it, List<ServiceAnomaly> anomalies) {
        boolean showsCallers = !it.hasOtherClients()
                || anomalies.stream()
                        .filter(found -> found.counts() == it)
                        .findFirst()
                        .filter(found -> found.called() != null)
                        .isPresent();
        return GraphMetrics.ofService(
                it, showsCallers, errorsOf(anomalies, it.service()).isPresent(), now);
    }

    private Edge edge(MemberGroup<Called> group, Optional<ServiceAnomaly> errors) {
        List<Called> all = group.members();
        Called first = all.get(0);
        // If other callers succeed, the failures of these say nothing about the instances.
        List<Called> broken = errors.filter(ServiceAnomaly::isOfCaller)
                .map(ServiceAnomaly::affected)
                .orElse(List.of());
        return new Edge(
                first.application(),
                first.service(),
                all.size(),
                errors.filter(it -> it.callers().contains(first.application())).isPresent(),
                GraphMetrics.ofLastMinute(group, now),
                now.minusMillis(all.stream()
                        .mapToLong(it -> it.callee().idleMillis())
                        .min()
                        .orElseThrow()),
                all.stream()
                        .filter(it -> !broken.contains(it))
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
                        && it.node().started().isBefore(lastCall)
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
    private Optional<Problem> detour(String service, List<Called> all) {
        List<Called> diverted =
                all.stream().filter(it -> it.callee().hasFallenBack()).toList();
        if (diverted.isEmpty() || Router.isHealthy(catalog.all(service))) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                        ProblemKind.FALLBACK,
                        service,
                        false,
                        "Callers avoid the instances of " + service + ".",
                        "Calls from " + names(diverted.stream().map(Called::application))
                                + " go to the fallback address.")
                .about(service, null));
    }

    /** Leaves out the instances that another problem has already named. */
    private Optional<Problem> avoided(String service, List<Edge> edges, List<String> named) {
        Predicate<FaultyInstance> isNews = it -> !named.contains(it.instance());
        List<Edge> avoiding = edges.stream()
                .filter(it -> it.service().equalsIgnoreCase(service))
                .filter(it -> it.faults().stream().anyMatch(isNews))
                .toList();
        if (avoiding.isEmpty()) {
            return Optional.empty();
        }
        List<FaultyInstance> all = avoiding.stream()
                .flatMap(it -> it.faults().stream())
                .filter(isNews)
                .toList();
        FaultyInstance first = all.get(0);
        boolean isOne = all.stream().allMatch(it -> it.instance().equals(first.instance()));
        String who = names(avoiding.stream().map(Edge::caller)) + (avoiding.size() == 1 ? " avoids " : " avoid ");
        return Optional.of(new Problem(
                        ProblemKind.INSTANCES_AVOIDED,
                        isOne ? first.instance() : service,
                        false,
                        who + names(all.stream().map(FaultyInstance::instance)) + ".",
                        (isOne ? "" : "One example is " + first.instance() + ". ")
                                + Sentences.of(first.why())
                                + versionOf(first.instance(), service))
                .about(service, null));
    }

    /** Returns a sentence with the version of an instance, if its service runs several. */
    private String versionOf(String name, String service) {
        List<Instance> all =
                catalog.all(service).stream().map(CatalogEntry::instance).toList();
        boolean isRollout = all.stream().map(Instance::version).distinct().count() > 1;
        return all.stream()
                .filter(it ->
                        isRollout && it.name().equals(name) && !it.version().isEmpty())
                .findAny()
                .map(it -> " It runs version " + it.version() + ".")
                .orElse("");
    }

    private static Optional<Problem> unreachableFallbacks(List<ServiceCounts> counts) {
        List<Called> all = counts.stream()
                .flatMap(it -> it.callers().members().stream())
                .filter(it -> it.callee().isFallbackUnreachable())
                .toList();
        List<String> services =
                List.copyOf(byName(all.stream(), Called::service).keySet());
        if (services.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                        ProblemKind.FALLBACK_UNREACHABLE,
                        services.get(0),
                        false,
                        "The fallback address of " + names(services.stream()) + " accepts no connection.",
                        "If gossip were switched off, calls from "
                                + names(all.stream().map(Called::application))
                                + " would fail. The log of the caller names the address.")
                .about(services, null));
    }

    /** Returns a problem if no member of some application has answered. */
    private Optional<Problem> unknownCalls() {
        List<String> silent = missing.stream()
                .map(Missing::application)
                .filter(it -> !starts.containsKey(it))
                .sorted()
                .toList();
        if (silent.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                ProblemKind.CALLS_UNKNOWN,
                silent.get(0),
                false,
                "No member of " + names(silent.stream()) + " reports its outgoing calls.",
                "They are missing from the call graph."));
    }
}
