package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.report.ProblemTracker;
import io.gossipdiscovery.internal.report.history.History;
import io.gossipdiscovery.model.ProblemKind;

import org.slf4j.Logger;

import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Updates the node's list of problems about once a second, and logs one line when a problem begins
 * and one when it ends. It runs on the event loop, and any thread may read the list.
 */
final class ProblemMonitor {

    private static final Logger log = BackgroundLog.getLogger(Problem.class);

    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ProblemTracker tracker;
    private final CatalogDriver view;
    private final History history;
    private volatile List<Problem> problems = List.of();
    private long second;

    ProblemMonitor(CatalogDriver view, History history) {
        this.history = history;
        this.view = view;
        tracker = new ProblemTracker(view.balancers());
    }

    List<Problem> problems() {
        return problems;
    }

    /** Runs whenever the event loop is awake anyway, which is at least once for each probe. */
    void update(long nowNanos) {
        if (second == nowNanos / INTERVAL_NANOS) {
            return;
        }
        second = nowNanos / INTERVAL_NANOS;
        List<Problem> before = problems;
        problems = tracker.update(view.catalog(), view.membersWithProblems(), nowNanos);
        if (!problems.equals(before)) {
            missingIn(problems, before).forEach(it -> log.info("Problem ended: {}", it.summary()));
            for (Problem it : missingIn(before, problems)) {
                log.warn("Problem: {}", it.text());
                if (it.kind() == ProblemKind.CALLS_FAIL) {
                    history.callsFail(it.subject(), "This affects this application.");
                }
            }
        }
    }

    /**
     * Returns the problems in {@code all} that are not in {@code other}. Two problems that differ
     * only in their wording count as the same.
     */
    private static List<Problem> missingIn(List<Problem> other, List<Problem> all) {
        Set<String> known = other.stream().map(ProblemMonitor::key).collect(Collectors.toSet());
        return all.stream().filter(it -> !known.contains(key(it))).toList();
    }

    private static String key(Problem problem) {
        return problem.kind() + " " + problem.subject();
    }
}
