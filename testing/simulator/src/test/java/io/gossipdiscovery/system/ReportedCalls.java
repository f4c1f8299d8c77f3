package io.gossipdiscovery.system;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.balancer.RecentCalls;
import io.gossipdiscovery.internal.report.CallGraph;
import io.gossipdiscovery.internal.report.CallGraph.Edge;
import io.gossipdiscovery.internal.report.CallReport;
import io.gossipdiscovery.internal.report.CallSurvey;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.ProblemKind;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/** Checks that the call graph has exactly the calls that a caller has made. */
final class ReportedCalls {

    private ReportedCalls() {}

    static void check(World world, SimCaller caller, List<Problem> problems) {
        NodeProcess process = caller.process;
        CallSurvey survey =
                new CallSurvey(process.members(), process.catalog(), CallSurvey.SAMPLE_SIZE);
        for (Member it : survey.toAsk()) {
            survey.add(
                    it,
                    it.id().equals(process.self()) ? caller.report(problems) : CallReport.EMPTY);
        }
        CallGraph graph = survey.toGraph(process.now());
        List<String> shown = graph.edges().stream().map(Edge::service).toList();
        List<String> failing =
                problems.stream()
                        .filter(it -> it.kind() == ProblemKind.CALLS_FAIL)
                        .map(Problem::subject)
                        .toList();
        if (!Set.copyOf(shown).equals(caller.attempts.keySet())
                || !graph.edges().stream().allMatch(it -> matches(it, caller, failing))) {
            throw world.violation(
                    "%s has called %s, and calls to %s fail, but the graph has %s"
                            .formatted(process, caller.attempts, failing, graph.edges()));
        }
    }

    /**
     * Calls are counted in buckets of a second, so those at the edge of the window may be missing.
     */
    private static boolean matches(Edge edge, SimCaller caller, List<String> failing) {
        Deque<Long> times = caller.attempts.getOrDefault(edge.service(), new ArrayDeque<>());
        long now = caller.process.nanoTime();
        long window = RecentCalls.SUMMARY_TIME.toNanos();
        return edge.calls() <= times.stream().filter(it -> now - it < window).count()
                && edge.calls()
                        >= times.stream().filter(it -> now - it < window - 1_000_000_000).count()
                && edge.failingMembers() > 0 == failing.contains(edge.service())
                && edge.lastCall()
                        .equals(
                                caller.process
                                        .now()
                                        .minusMillis((now - times.getLast()) / 1_000_000));
    }
}
