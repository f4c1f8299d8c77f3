package io.gossipdiscovery.calls.internal.diagnosis;

import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.calls.internal.balancer.CallWindow;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.common.TextSanitizer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Judges the calls that one node has made, for its own log, health indicator and metrics. */
public final class OwnCalls {

    private OwnCalls() {}

    /** Returns the current problems of the calls to one service. */
    public static List<Problem> problemsOf(String service, CallWindow window, long nowNanos) {
        CallSeries series = window.roughSeries(
                Math.floorMod(TimeUnit.NANOSECONDS.toSeconds(nowNanos), CallSeries.STEP_SECONDS), nowNanos);
        // Sanitize the name, because a gateway may have taken it from an untrusted request.
        String name = TextSanitizer.of(service);
        return Stream.of(Metric.values())
                .flatMap(it -> AnomalyDetector.in(series, series, it).stream())
                .map(it -> new Problem(
                        it.metric().kind,
                        name,
                        Problem.Severity.of(it.isCritical()),
                        CallWording.rate(it, "calls to " + name),
                        CallWording.evidence(it, window.latestError()),
                        null,
                        CallWording.earlierRate(it),
                        List.of(),
                        List.of(),
                        name,
                        it.hasEnded()))
                .toList();
    }
}
