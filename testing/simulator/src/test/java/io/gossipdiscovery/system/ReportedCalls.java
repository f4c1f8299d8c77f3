package io.gossipdiscovery.system;

import io.gossipdiscovery.calls.internal.diagnosis.CallSurvey;
import io.gossipdiscovery.calls.internal.metrics.CallReport;
import io.gossipdiscovery.internal.report.calls.CallGraph.Edge;
import io.gossipdiscovery.model.Member;
import java.time.Duration;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Checks that a node's call graph has exactly the calls of the callers that it asks. */
final class ReportedCalls {

    private ReportedCalls() {}

    /** Checks the graph of a process, given the callers that would respond. */
    static void check(World world, NodeProcess asking, List<SimCaller> callers) {
        CallSurvey survey = new CallSurvey(asking.members(), asking.catalog(), any -> false, asking.now());
        Map<String, SimCaller> asked = new HashMap<>();
        for (Member member : survey.toAsk()) {
            survey.add(member, CallReport.EMPTY);
            callers.forEach(caller -> {
                if (caller.process.self().equals(member.id())) {
                    survey.add(member, caller.report(survey.phase()));
                    asked.put(caller.process.host, caller);
                }
            });
        }
        List<Edge> edges = Objects.requireNonNull(survey.evaluate().callGraph()).edges();
        int made = asked.values().stream().mapToInt(it -> it.attempts.size()).sum();
        for (Edge edge : edges) {
            SimCaller caller = asked.get(edge.caller());
            if (caller == null || !matches(edge, caller)) {
                throw world.violation("%s shows %s, which does not match the calls".formatted(asking, edge));
            }
        }
        if (edges.size() != made) {
            throw world.violation("%s shows %s, but there are %d edges".formatted(asking, edges, made));
        }
    }

    /**
     * Calls are counted in buckets of a second, so those at the edge of the window may be missing.
     */
    private static boolean matches(Edge edge, SimCaller caller) {
        Deque<Long> times = caller.attempts.get(edge.service());
        long now = caller.process.nanoTime();
        long window = Duration.ofMinutes(1).toNanos();
        return times != null
                && edge.lastMinute().calls()
                        <= times.stream().filter(it -> now - it < window).count()
                && edge.lastMinute().calls()
                        >= times.stream()
                                .filter(it -> now - it < window - 1_000_000_000)
                                .count()
                && edge.lastCall().equals(caller.process.now().minusMillis((now - times.getLast()) / 1_000_000));
    }
}
