package io.gossipdiscovery.calls.internal.metrics;

import io.gossipdiscovery.calls.internal.balancer.CallCounts;
import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.calls.internal.metrics.MemberCounts.Served;
import io.gossipdiscovery.internal.report.calls.CallGraph;
import io.gossipdiscovery.internal.report.calls.CallGraph.Chart;
import io.gossipdiscovery.internal.report.calls.CallGraph.Metrics;
import io.gossipdiscovery.internal.report.calls.CallGraph.ServedMetrics;
import io.gossipdiscovery.internal.report.calls.CallGraph.ServiceMetrics;
import io.gossipdiscovery.internal.report.calls.CallGraph.Source;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Computes the metrics of a {@link CallGraph} from the counts of the members. */
public final class GraphMetrics {

    /** From this many calls on, a rate covers only the time since the first one. */
    private static final int MIN_CALLS_OF_START = 20;

    private GraphMetrics() {}

    /**
     * Adds up the counts of a service.
     *
     * @param showsCallers whether to use the counts of its callers instead of those of its instances
     */
    public static ServiceMetrics ofService(ServiceCounts counts, boolean showsCallers, boolean failing, Instant now) {
        MemberGroup<Served> served = counts.instances();
        MemberGroup<?> shown = showsCallers ? counts.callers() : served;
        Source callers = counts.hasUncountedCallers() ? Source.SOME_CALLERS : Source.CALLERS;
        return new ServiceMetrics(
                shown.first().service(),
                showsCallers ? callers : Source.INSTANCES,
                failing,
                ofLastMinute(shown, now),
                Collections.max(startsOf(shown)),
                chart(shown.scaled(), now),
                served.parts().stream()
                        .map(it -> new ServedMetrics(it.first().version(), ofLastMinute(it, now)))
                        .toList(),
                served.members().stream().map(it -> ofInstance(it, now)).toList());
    }

    /** Covers less than a minute if all members have started since, or the calls have. */
    public static Metrics ofLastMinute(MemberGroup<?> all, Instant now) {
        return ofLastMinute(all.scaled(), Collections.min(startsOf(all)), now);
    }

    private static ServedMetrics ofInstance(Served it, Instant now) {
        NodeId node = it.member().id();
        return new ServedMetrics(node.address().toString(), ofLastMinute(it.series(), node.started(), now));
    }

    private static Metrics ofLastMinute(CallSeries series, Instant started, Instant now) {
        long uptime = Duration.between(started, now).toSeconds();
        CallCounts it = series.between(0, CallSeries.MINUTE);
        if (it.calls() >= MIN_CALLS_OF_START) {
            CallSeries.Bucket first = series.buckets().get(series.buckets().size() - 1);
            uptime = Math.min(uptime, (first.fromAge() + first.toAge() + 1) / 2);
        }
        return new Metrics(
                it.calls(),
                uptime > 0 && uptime < CallSeries.MINUTE ? (int) uptime : CallSeries.MINUTE,
                it.errors(),
                it.clientErrors(),
                it.redirects(),
                series.waiting(),
                it.quantileMillis(0.5),
                it.quantileMillis(0.95),
                it.quantileMillis(0.99));
    }

    private static List<Instant> startsOf(MemberGroup<?> all) {
        return all.members().stream().map(it -> it.member().id().started()).toList();
    }

    private static Chart chart(CallSeries series, Instant now) {
        int oldest = CallSeries.phaseAt(now) + CallSeries.SECONDS - CallSeries.STEP_SECONDS;
        List<CallCounts> steps = new ArrayList<>();
        for (int age = oldest; age > 0; age -= CallSeries.STEP_SECONDS) {
            steps.add(series.between(age - CallSeries.STEP_SECONDS, age));
        }
        return new Chart(
                CallSeries.timeOf(oldest, now),
                steps.stream().map(CallCounts::calls).toList(),
                steps.stream().map(CallCounts::errors).toList(),
                steps.stream().map(CallCounts::clientErrors).toList(),
                steps.stream().map(it -> it.quantileMillis(0.95)).toList());
    }
}
