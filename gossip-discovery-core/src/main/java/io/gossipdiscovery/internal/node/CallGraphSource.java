package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.report.CallGraph;
import io.gossipdiscovery.internal.report.CallGraph.Gap;
import io.gossipdiscovery.internal.report.CallGraph.Outage;
import io.gossipdiscovery.internal.report.CallReport;
import io.gossipdiscovery.internal.report.CallSurvey;
import io.gossipdiscovery.internal.report.HistoryEntry;
import io.gossipdiscovery.internal.report.OutgoingCalls;
import io.gossipdiscovery.internal.report.ReadOnlyRequest;
import io.gossipdiscovery.internal.report.SharedResult;
import io.gossipdiscovery.messaging.QueryResponses;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.ProblemKind;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Reports the calls of this node, and asks the members for theirs on demand. Thread-safe. */
final class CallGraphSource {

    /** The name of the built-in query that every node answers with its {@link CallReport}. */
    static final String QUERY = "gossip-discovery.calls";

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** The maximum number of outages in the history at a time. More would crowd out its entries. */
    private static final int MAX_OUTAGES = 8;

    private static final ReadOnlyRequest.Calls REQUEST = new ReadOnlyRequest.Calls();

    final OutgoingCalls outgoing;
    private final Node node;
    private final SharedResult<CallGraph> graph = new SharedResult<>(this::survey);

    /** The outages of other applications whose beginning is in the history, by service. */
    private final Map<String, Outage> recorded = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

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
        Set<NodeId> sentTo = new HashSet<>();
        return node.messaging()
                .query(
                        QUERY,
                        new byte[0],
                        it -> asked.contains(it.id()) && sentTo.add(it.id()),
                        (member, bytes) -> {},
                        TIMEOUT)
                .thenApply(
                        responses -> {
                            for (Member member : survey.toAsk()) {
                                add(survey, member, responses, sentTo.contains(member.id()));
                            }
                            CallGraph result =
                                    survey.toGraph(
                                            Instant.ofEpochMilli(System.currentTimeMillis()));
                            record(result);
                            return result;
                        });
    }

    private static void add(
            CallSurvey survey, Member member, QueryResponses responses, boolean wasAsked) {
        byte[] bytes = responses.responses().get(member.id());
        if (bytes != null) {
            REQUEST.decodeResponse(bytes)
                    .ifPresentOrElse(
                            it -> survey.add(member, it), () -> survey.add(member, Gap.INVALID));
        } else {
            // An earlier release responds that it has no handler for the query.
            survey.add(
                    member,
                    wasAsked && !responses.missing().contains(member.id())
                            ? Gap.TOO_OLD
                            : Gap.SILENT);
        }
    }

    /**
     * Adds the changes of the outages to the history. {@link ProblemMonitor} adds this node's own.
     */
    private synchronized void record(CallGraph latest) {
        Set<String> known = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        node.problems().problems().stream()
                .filter(it -> it.kind() == ProblemKind.CALLS_FAIL)
                .forEach(it -> known.add(it.subject()));
        for (Outage it : latest.outages()) {
            if (known.add(it.service())
                    && recorded.size() < MAX_OUTAGES
                    && recorded.put(it.service(), it) == null) {
                node.history()
                        .add(HistoryEntry.ofCalls(latest.time(), true, it.service(), it.detail()));
            }
        }
        for (Outage it : List.copyOf(recorded.values())) {
            boolean isCallerMissing =
                    latest.missing().stream()
                            .anyMatch(
                                    missing ->
                                            missing.gap() == Gap.SILENT
                                                    && it.callers()
                                                            .contains(missing.application()));
            if (!known.contains(it.service()) && !isCallerMissing) {
                recorded.remove(it.service());
                node.history().add(HistoryEntry.ofCalls(latest.time(), false, it.service(), null));
            }
        }
    }
}
