package io.gossipdiscovery.cli.internal;

import io.gossipdiscovery.cli.internal.ClusterClient.NoAnswerException;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.calls.diagnosis.CallSurvey;
import io.gossipdiscovery.internal.calls.diagnosis.Diagnosis;
import io.gossipdiscovery.internal.calls.metrics.CallGraph;
import io.gossipdiscovery.internal.calls.metrics.CallGraph.Edge;
import io.gossipdiscovery.internal.calls.metrics.CallGraph.Gap;
import io.gossipdiscovery.internal.calls.metrics.CallGraph.Missing;
import io.gossipdiscovery.internal.calls.metrics.CallGraph.UncountedEdge;
import io.gossipdiscovery.internal.calls.metrics.CallReport;
import io.gossipdiscovery.internal.node.ReadOnlyRequest;
import io.gossipdiscovery.internal.report.Sentences;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.ProblemKind;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The diagnosis of a node, and the lines that the commands print about it.
 *
 * @param diagnosis what is wrong
 * @param callGraph null if the node could not ask the members
 */
public record ClusterDiagnosis(
        List<Problem> diagnosis, @Nullable CallGraph callGraph) {

    /** Asks one node, which asks a sample of the others. */
    public static ClusterDiagnosis of(ClusterClient cluster, ClusterView view)
            throws NoAnswerException, InterruptedException {
        return of(cluster.survey(view, new ReadOnlyRequest.Diagnose()));
    }

    private static ClusterDiagnosis of(Diagnosis it) {
        return new ClusterDiagnosis(it.problems(), it.callGraph());
    }

    /** Asks each node for its calls. The result has only the problems that the calls show. */
    public static ClusterDiagnosis ofAllCalls(ClusterClient cluster, ClusterView view) throws InterruptedException {
        Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        CallSurvey survey = new CallSurvey(view.members(), view.catalog(), any -> true, now);
        Map<Address, CallReport> reports = cluster.ask(
                survey.toAsk().stream().map(it -> it.id().address()).toList(),
                (reader, node) -> reader.request(node, new ReadOnlyRequest.Calls(survey.phase())));
        for (Member member : survey.toAsk()) {
            Optional.ofNullable(reports.get(member.id().address()))
                    .ifPresentOrElse(it -> survey.add(member, it), () -> survey.add(member, Gap.SILENT));
        }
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
                    case TOO_OLD -> "an earlier release";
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
