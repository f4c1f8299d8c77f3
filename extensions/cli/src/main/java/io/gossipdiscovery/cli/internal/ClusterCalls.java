package io.gossipdiscovery.cli.internal;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.client.NodeClient;
import io.gossipdiscovery.internal.report.CallGraph;
import io.gossipdiscovery.internal.report.CallGraph.Edge;
import io.gossipdiscovery.internal.report.CallGraph.Gap;
import io.gossipdiscovery.internal.report.CallGraph.Missing;
import io.gossipdiscovery.internal.report.CallGraph.Outage;
import io.gossipdiscovery.internal.report.CallReport;
import io.gossipdiscovery.internal.report.CallSurvey;
import io.gossipdiscovery.internal.report.ReadOnlyRequest;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.ProblemKind;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Who calls which service, as the nodes report it, and the lines that the commands print about it.
 */
public record ClusterCalls(CallGraph graph) {

    /** Asks a sample of the nodes, which is all of them in a small cluster. */
    public static ClusterCalls of(ClusterClient cluster, ClusterView view)
            throws InterruptedException {
        return of(cluster, view, CallSurvey.SAMPLE_SIZE);
    }

    public static ClusterCalls of(ClusterClient cluster, ClusterView view, int sampleSize)
            throws InterruptedException {
        CallSurvey survey = new CallSurvey(view.members(), view.catalog(), sampleSize);
        Map<Address, Optional<CallReport>> reports =
                cluster.ask(
                        survey.toAsk().stream().map(it -> it.id().address()).toList(),
                        ClusterCalls::reportOf);
        for (Member member : survey.toAsk()) {
            Address address = member.id().address();
            Gap gap = reports.containsKey(address) ? Gap.TOO_OLD : Gap.SILENT;
            reports.getOrDefault(address, Optional.empty())
                    .ifPresentOrElse(it -> survey.add(member, it), () -> survey.add(member, gap));
        }
        return new ClusterCalls(survey.toGraph(Instant.now().truncatedTo(ChronoUnit.MILLIS)));
    }

    private static Optional<CallReport> reportOf(NodeClient reader, Address node)
            throws IOException {
        try {
            return Optional.of(reader.request(node, new ReadOnlyRequest.Calls()));
        } catch (NodeClient.UnknownRequestException e) {
            return Optional.empty();
        }
    }

    /** Keeps only the calls to and from a service, and the outages that affect it. */
    public ClusterCalls around(String service) {
        Predicate<String> isIt = service::equalsIgnoreCase;
        List<Edge> edges =
                graph.edges().stream()
                        .filter(it -> isIt.test(it.service()) || isIt.test(it.caller()))
                        .toList();
        List<Outage> outages =
                graph.outages().stream()
                        .filter(
                                it ->
                                        isIt.test(it.service())
                                                || it.callers().stream().anyMatch(isIt)
                                                || it.indirectCallers().stream().anyMatch(isIt))
                        .toList();
        return new ClusterCalls(
                new CallGraph(
                        graph.time(),
                        graph.members(),
                        graph.asked(),
                        graph.missing(),
                        graph.since(),
                        edges,
                        outages));
    }

    /** Returns a problem for each service whose calls fail, the likely cause first. */
    public List<Problem> problems() {
        return graph.outages().stream()
                .map(
                        it ->
                                new Problem(
                                        ProblemKind.CALLS_FAIL,
                                        it.service(),
                                        true,
                                        "Calls to " + it.service() + " fail.",
                                        it.detail()))
                .toList();
    }

    /** Returns a line for each instance that a caller avoids, or whose calls fail. */
    public List<String> faults() {
        return graph.edges().stream()
                .flatMap(
                        edge ->
                                edge.faults().stream()
                                        .map(
                                                it ->
                                                        "%s at %s, called by %s: %s."
                                                                .formatted(
                                                                        edge.service(),
                                                                        new Target(
                                                                                it.host(),
                                                                                it.port()),
                                                                        edge.caller(),
                                                                        it.why())))
                .toList();
    }

    /** Returns a line for each reason why calls may be missing. */
    public List<String> gaps() {
        List<String> lines = new ArrayList<>();
        if (graph.asked() < graph.members()) {
            lines.add(
                    "The calls are those of %s of %s nodes, spread evenly over the applications."
                            .formatted(graph.asked(), graph.members()));
        }
        for (Gap gap : Gap.values()) {
            List<String> names =
                    graph.missing().stream()
                            .filter(it -> it.gap() == gap)
                            .map(Missing::member)
                            .toList();
            if (!names.isEmpty()) {
                String reason =
                        switch (gap) {
                            case SILENT, INVALID -> "no valid answer";
                            case TOO_OLD -> "an earlier release";
                            case TRUNCATED -> "too many services";
                        };
                lines.add(
                        "Calls may be missing from %s of %s nodes (%s), such as %s."
                                .formatted(names.size(), graph.asked(), reason, names.get(0)));
            }
        }
        return lines;
    }
}
