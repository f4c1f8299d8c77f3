package io.gossipdiscovery.calls.internal.diagnosis;

import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.report.Sentences;
import io.gossipdiscovery.internal.report.calls.CallGraph;
import io.gossipdiscovery.internal.report.diagnosis.Diagnoser;
import io.gossipdiscovery.internal.report.diagnosis.Diagnosis;
import io.gossipdiscovery.internal.report.history.TerminatedInstance;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.ProblemKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Combines the problems of a {@link CallSurvey} with those that the {@link Diagnoser} has found in the catalog. They
 * share one entry if a service is unavailable. Like the {@code Diagnoser}, it is a pure function.
 *
 * <p>It guesses no cause, so one fault can cause several entries, and an unusual batch of requests causes a true
 * warning.
 */
public final class CallDiagnoser {

    /** How long a new instance may take from its start until its calls show in the figures. */
    private static final Duration STARTUP = Duration.ofMinutes(2);

    private static final Set<ProblemKind> UNAVAILABLE =
            Set.of(ProblemKind.NO_INSTANCE, ProblemKind.LAST_RESORT, ProblemKind.MISSING_SERVICE);

    private final Catalog catalog;
    private final Map<String, List<TerminatedInstance>> terminated;
    private final Set<String> services = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    public CallDiagnoser(Catalog catalog, List<TerminatedInstance> terminated) {
        this.catalog = catalog;
        this.terminated =
                Sentences.byName(terminated.stream(), it -> it.instance().service());
        services.addAll(catalog.services());
        services.addAll(this.terminated.keySet());
    }

    /**
     * Returns the problems of the cluster, with each service before its callers.
     *
     * @param surveyed the result of a {@link CallSurvey}, or null if the node could not make one
     * @param self the address of the node
     */
    public Diagnosis diagnose(List<Problem> ofDiscovery, @Nullable Diagnosis surveyed, Address self) {
        List<Problem> all = new ArrayList<>(ofDiscovery);
        List<Problem> unavailable = new ArrayList<>(ofDiscovery.stream()
                .filter(it -> UNAVAILABLE.contains(it.kind()))
                .toList());
        for (Problem it : surveyed == null ? List.of(notAsked(self)) : surveyed.problems()) {
            boolean isAboutService =
                    it.subject().equals(it.service()) && it.services().contains(it.service());
            Optional<Problem> ofCatalog = unavailable.stream()
                    .filter(other -> isAboutService && other.subject().equalsIgnoreCase(it.subject()))
                    .findFirst();
            if (ofCatalog.isPresent()) {
                unavailable.remove(ofCatalog.get());
                all.remove(ofCatalog.get());
                all.add(merge(ofCatalog.get(), it));
            } else if (isAboutService && !isOnlyServed(it) && isUnknown(it.subject())) {
                all.add(withSentence(
                        it, "Gossip knows no service of this name." + Sentences.suggestion(it.subject(), services)));
            } else {
                all.add(withMissingCallees(withRollout(it), ofDiscovery));
            }
        }
        CallGraph graph = surveyed == null ? null : surveyed.callGraph();
        List<Problem> sorted = CalleeOrder.sort(all, graph).stream()
                .sorted(Comparator.comparing(it -> graph != null && leadsNowhere(it.subject(), graph)))
                .toList();
        return new Diagnosis(sorted, graph);
    }

    private static Problem notAsked(Address self) {
        return new Problem(
                ProblemKind.CALLS_UNKNOWN,
                self.toString(),
                false,
                "The calls of the cluster are unknown.",
                "This node could not ask for them.");
    }

    /** Tells what the catalog knows about a service, and what its callers have seen. */
    private static Problem merge(Problem ofCatalog, Problem ofCalls) {
        return new Problem(
                ofCatalog.kind(),
                ofCatalog.subject(),
                Problem.Severity.of(ofCatalog.affectsCalls() || ofCalls.affectsCalls()),
                ofCatalog.summary(),
                (ofCatalog.kind() == ProblemKind.LAST_RESORT ? "" : ofCatalog.detail() + " ")
                        + (ofCalls.kind().isAboutCalls() ? ofCalls.summary() + " " : "")
                        + ofCalls.detail(),
                ofCatalog.kind() == ProblemKind.MISSING_SERVICE ? ofCalls.since() : ofCatalog.since(),
                "",
                ofCatalog.services(),
                Sentences.byName(Stream.concat(ofCalls.affected().stream(), ofCatalog.affected().stream()), it -> it)
                        .keySet()
                        .stream()
                        .toList(),
                ofCatalog.service(),
                false);
    }

    /** An application that registers no service may still serve requests, as a gateway does. */
    private static boolean isOnlyServed(Problem it) {
        return it.kind().isAboutCalls() && it.affected().isEmpty();
    }

    /**
     * Returns whether no counted call to an unknown name has succeeded. Its entry comes last, because a gateway may have
     * taken the name from a request.
     */
    private boolean leadsNowhere(String name, CallGraph graph) {
        return isUnknown(name)
                && graph.edges().stream().anyMatch(it -> it.service().equalsIgnoreCase(name))
                && graph.services().stream()
                        .filter(it -> it.service().equalsIgnoreCase(name))
                        .allMatch(it -> it.chart().errors().equals(it.chart().calls()));
    }

    private boolean isUnknown(String service) {
        return !services.contains(service) && catalog.all(service).isEmpty();
    }

    /** The entry of a missing service ranks low, so the entry of its failing caller repeats its summary. */
    private static Problem withMissingCallees(Problem problem, List<Problem> ofDiscovery) {
        Problem result = problem;
        for (Problem it : ofDiscovery) {
            if (it.kind() == ProblemKind.MISSING_SERVICE && it.affected().contains(problem.service())) {
                result = withSentence(result, it.summary());
            }
        }
        return result;
    }

    /** Mentions a rollout: shortly before the calls changed, an instance of their subject started that replaces another. */
    private Problem withRollout(Problem problem) {
        Instant since = problem.since();
        if (since == null || problem.kind() == ProblemKind.INSTANCES_FAIL) {
            return problem;
        }
        Instant from = since.minus(STARTUP);
        Instant to = since.plusSeconds(CallSeries.STEP_SECONDS);
        return catalog.all(problem.subject()).stream()
                .filter(it ->
                        it.node().started().isAfter(from) && it.node().started().isBefore(to))
                .filter(it -> replacesAnother(it, from))
                .max(Comparator.comparing(it -> it.node().started()))
                .map(it -> (problem.subject() + " " + it.instance().version()).strip())
                .map(release -> withSentence(problem, "At about that time, " + release + " was rolled out."))
                .orElse(problem);
    }

    /** Returns whether an older instance has another version, or has been stopped since the given time. */
    private boolean replacesAnother(CatalogEntry entry, Instant since) {
        Instance instance = entry.instance();
        Instant started = entry.node().started();
        return catalog.all(instance.service()).stream()
                        .anyMatch(it -> it.node().started().isBefore(started)
                                && !it.instance().version().equals(instance.version()))
                || terminated.getOrDefault(instance.service(), List.of()).stream()
                        .anyMatch(it ->
                                it.node().started().isBefore(started) && it.at().isAfter(since) && !it.isCrash());
    }

    private static Problem withSentence(Problem it, String sentence) {
        return it.withDetail(it.detail() + " " + sentence);
    }
}
