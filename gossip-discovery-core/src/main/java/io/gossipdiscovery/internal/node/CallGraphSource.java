package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.report.CallGraph;
import io.gossipdiscovery.internal.report.CallGraph.Gap;
import io.gossipdiscovery.internal.report.CallReport;
import io.gossipdiscovery.internal.report.CallSurvey;
import io.gossipdiscovery.internal.report.OutgoingCalls;
import io.gossipdiscovery.internal.report.ReadOnlyRequest;
import io.gossipdiscovery.internal.report.SharedResult;
import io.gossipdiscovery.messaging.QueryResponses;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Reports the calls of this node, and asks the members for theirs on demand. Thread-safe. */
final class CallGraphSource {

    /** The name of the built-in query that every node answers with its {@link CallReport}. */
    static final String QUERY = "gossip-discovery.calls";

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final ReadOnlyRequest.Calls REQUEST = new ReadOnlyRequest.Calls();

    final OutgoingCalls outgoing;
    private final Node node;
    private final SharedResult<CallGraph> graph = new SharedResult<>(this::survey);

    CallGraphSource(Node node) {
        this.node = node;
        outgoing = new OutgoingCalls(node.view().driver().balancers());
    }

    byte[] encodedReport() {
        return REQUEST.encodeResponse(
                outgoing.report(node.problems().problems(), System.nanoTime()));
    }

    CompletableFuture<CallGraph> graph() {
        return graph.get(System.nanoTime());
    }

    private CompletableFuture<CallGraph> survey() {
        CallSurvey survey =
                new CallSurvey(
                        node.view().members(), node.view().catalog(), CallSurvey.SAMPLE_SIZE);
        Set<NodeId> asked = survey.toAsk().stream().map(Member::id).collect(Collectors.toSet());

        return node.messaging()
                .query(
                        QUERY,
                        new byte[0],
                        it -> asked.contains(it.id()),
                        (member, bytes) -> {},
                        TIMEOUT)
                .thenApply(
                        responses -> {
                            survey.toAsk().forEach(it -> add(survey, it, responses));
                            CallGraph result =
                                    survey.toGraph(
                                            Instant.ofEpochMilli(System.currentTimeMillis()));
                            result.outages()
                                    .forEach(
                                            it ->
                                                    node.history()
                                                            .callsFail(it.service(), it.detail()));
                            return result;
                        });
    }

    private static void add(CallSurvey survey, Member member, QueryResponses responses) {
        byte[] bytes = responses.responses().get(member.id());
        if (bytes != null) {
            REQUEST.decodeResponse(bytes)
                    .ifPresentOrElse(
                            it -> survey.add(member, it), () -> survey.add(member, Gap.INVALID));
        } else {
            // An earlier release responds that it has no handler for the query.
            survey.add(
                    member, responses.missing().contains(member.id()) ? Gap.SILENT : Gap.TOO_OLD);
        }
    }
}
