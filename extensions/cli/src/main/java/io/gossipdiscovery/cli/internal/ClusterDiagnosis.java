package io.gossipdiscovery.cli.internal;

import io.gossipdiscovery.calls.internal.diagnosis.CallSurvey;
import io.gossipdiscovery.cli.internal.ClusterClient.NoAnswerException;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.node.CallsModule;
import io.gossipdiscovery.internal.report.Sentences;
import io.gossipdiscovery.internal.report.answers.ReadOnlyRequest;
import io.gossipdiscovery.internal.report.calls.CallGraph;
import io.gossipdiscovery.internal.report.calls.CallGraph.Edge;
import io.gossipdiscovery.internal.report.calls.CallGraph.Gap;
import io.gossipdiscovery.internal.report.calls.CallGraph.Missing;
import io.gossipdiscovery.internal.report.calls.CallGraph.UncountedEdge;
import io.gossipdiscovery.internal.report.diagnosis.Diagnosis;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.ProblemKind;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The diagnosis of a node, and the lines that the commands print about it.
 *
 * <p>The command line polls one node, because that works through a forwarded port, and needs no delayed responses.
 *
 * @param diagnosis what is wrong
 * @param callGraph null if the node lacks the module for calls, or could not ask the members
 */
public record ClusterDiagnosis(
        List<Problem> diagnosis, @Nullable CallGraph callGraph) {

    /** Asks one node. If any member has the module for calls, it is one of those, and asks a sample of the others. */
    public static ClusterDiagnosis of(ClusterClient cluster, ClusterView view)
            throws NoAnswerException, InterruptedException {
        List<Member> withCalls = view.withCalls();
        if (withCalls.isEmpty()) {
            return of(cluster.diagnose(view, view.members()));
        }
        ClusterDiagnosis found = of(cluster.diagnose(view, withCalls));
        if (found.callGraph() == null
                && found.diagnosis().stream().noneMatch(it -> it.kind() == ProblemKind.CALLS_UNKNOWN)) {
            Member other = withCalls.get(0);
            return found.withUnknownCalls(
                    view,
                    "The node that answered lacks %s. Ask %s at %s, which has it."
                            .formatted(
                                    CallsModule.LABEL, other.name(), other.id().address()));
        }
        return withCalls.size() < view.live().size()
                ? found.withOutagesOf(cluster.diagnose(view, view.members()))
                : found;
    }

    /** Adds the problem that the calls are unknown, so that no command takes them for successful. */
    public ClusterDiagnosis withUnknownCalls(ClusterView view, String advice) {
        Problem unknown = new Problem(
                ProblemKind.CALLS_UNKNOWN,
                view.node().toString(),
                false,
                "The calls of the cluster are unknown.",
                advice);
        return new ClusterDiagnosis(
                Stream.concat(diagnosis.stream(), Stream.of(unknown)).toList(), callGraph);
    }

    /** Adds the services that the oldest member has seen stop, before any member with the module had started. */
    private ClusterDiagnosis withOutagesOf(Diagnosis oldest) {
        List<Problem> all = new ArrayList<>(diagnosis);
        for (Problem outage : oldest.problems()) {
            Predicate<Problem> isSame = it -> it.subject().equalsIgnoreCase(outage.subject());
            if (outage.kind() == ProblemKind.NO_INSTANCE
                    && all.stream().filter(isSame).noneMatch(it -> it.kind() == ProblemKind.NO_INSTANCE)) {
                all.removeIf(isSame.and(it -> it.kind() == ProblemKind.MISSING_SERVICE && !it.affectsCalls()));
                all.add(outage.affectsCalls() ? 0 : all.size(), outage);
            }
        }
        return new ClusterDiagnosis(all, callGraph);
    }

    private static ClusterDiagnosis of(Diagnosis it) {
        return new ClusterDiagnosis(it.problems(), it.callGraph());
    }

    /** Asks each member with the module for its calls. The result has only the problems that the calls show. */
    public static ClusterDiagnosis ofAllCalls(ClusterClient cluster, ClusterView view) throws InterruptedException {
        Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        CallSurvey survey = new CallSurvey(
                view.members().stream().filter(CallsModule::isIn).toList(), view.catalog(), any -> true, now);
        Map<Address, byte[]> reports = cluster.ask(
                survey.toAsk().stream().map(it -> it.id().address()).toList(),
                (reader, node) -> reader.request(node, new ReadOnlyRequest.Calls(survey.phase())));
        survey.toAsk().forEach(it -> survey.addResponse(it, reports.get(it.id().address())));
        return of(survey.evaluate());
    }

    /** Keeps only the calls to and from a service, and the problems that may concern it. */
    public ClusterDiagnosis around(String service) {
        Predicate<String> isIt = service::equalsIgnoreCase;
        List<Problem> problems = diagnosis.stream()
                .filter(it -> it.kind() == ProblemKind.CALLS_UNKNOWN
                        || isAboutThisNode(it)
                        || it.services().stream().anyMatch(isIt)
                        || it.affected().stream().anyMatch(isIt))
                .toList();
        CallGraph all = callGraph;
        if (all == null) {
            return new ClusterDiagnosis(problems, null);
        }
        List<Edge> edges = all.edges().stream()
                .filter(it -> isIt.test(it.service()) || isIt.test(it.caller()))
                .toList();
        return new ClusterDiagnosis(
                problems,
                new CallGraph(
                        all.time(),
                        all.members(),
                        all.asked(),
                        all.missing(),
                        all.since(),
                        edges,
                        all.services().stream()
                                .filter(it -> isIt.test(it.service()))
                                .toList(),
                        all.uncounted().stream()
                                .filter(it -> isIt.test(it.service()) || isIt.test(it.caller()))
                                .toList()));
    }

    /** Returns the line that says who calls a service that has never had an instance, if anybody does. */
    public Optional<String> missing(String service) {
        return diagnosis.stream()
                .filter(it ->
                        it.kind() == ProblemKind.MISSING_SERVICE && it.subject().equalsIgnoreCase(service))
                .map(Problem::text)
                .findFirst();
    }

    /** Returns the applications whose calls an instance, or its whole service, does not answer. */
    public List<String> unansweredCallers(Instance instance) {
        return diagnosis.stream()
                .filter(it -> it.kind() == ProblemKind.INSTANCE_UNREACHABLE
                        && it.service().equalsIgnoreCase(instance.service()))
                .filter(it -> it.services().contains(it.service())) // otherwise, the entry points at a caller
                .filter(it -> it.affectsCalls() || it.subject().equals(instance.name()))
                .flatMap(it -> it.affected().stream())
                .distinct()
                .toList();
    }

    /** Returns a line for each problem. */
    public List<String> lines() {
        return diagnosis.stream().map(ClusterDiagnosis::line).toList();
    }

    private static String line(Problem problem) {
        String text = problem.text();
        // The text says "this node", but the user has not chosen the node that answers.
        return isAboutThisNode(problem) ? problem.subject() + ": " + text : text;
    }

    private static boolean isAboutThisNode(Problem problem) {
        return problem.kind() == ProblemKind.NODE_IMPAIRED || problem.kind() == ProblemKind.NOT_JOINED;
    }

    public List<Edge> edges() {
        return callGraph == null ? List.of() : callGraph.edges();
    }

    public List<UncountedEdge> uncounted() {
        return callGraph == null ? List.of() : callGraph.uncounted();
    }

    /** Returns a line for each instance that a caller avoids. */
    public List<String> faults() {
        return edges().stream()
                .flatMap(edge -> edge.faults().stream()
                        .map(it -> "%s, called by %s: %s.".formatted(it.instance(), edge.caller(), it.why())))
                .toList();
    }

    /** Returns a line for each reason why calls may be missing. */
    public List<String> gaps() {
        List<String> lines = new ArrayList<>();
        CallGraph graph = callGraph;
        if (graph == null) {
            return lines;
        }
        if (graph.asked() < graph.members()) {
            lines.add("The metrics are estimated from a sample of %s of %s nodes."
                    .formatted(graph.asked(), graph.members()));
        }
        for (Gap gap : Gap.values()) {
            List<String> names = graph.missing().stream()
                    .filter(it -> it.gap() == gap)
                    .map(Missing::member)
                    .toList();
            if (!names.isEmpty()) {
                String reason = switch (gap) {
                    case SILENT, INVALID -> "no valid answer";
                    case TRUNCATED -> "too many services";
                };
                lines.add("Calls may be missing from %s of %s nodes (%s), such as %s."
                        .formatted(names.size(), graph.asked(), reason, names.get(0)));
            }
        }
        if (!uncounted().isEmpty()) {
            lines.add(
                    "Calls from " + Sentences.names(uncounted().stream().map(UncountedEdge::caller))
                            + " are not counted. To count them, set gossip.discovery.load-balancer.enabled=true in the callers.");
        }
        return lines;
    }
}
