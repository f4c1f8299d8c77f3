package io.gossipdiscovery.calls.internal.diagnosis;

import io.gossipdiscovery.calls.internal.balancer.Symptom;
import io.gossipdiscovery.calls.internal.metrics.MemberCounts.Called;
import io.gossipdiscovery.calls.internal.metrics.MemberCounts.Served;
import io.gossipdiscovery.calls.internal.metrics.ServiceCounts;
import io.gossipdiscovery.model.ProblemKind;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is wrong with one metric of one service. Its callers and its instances may both have seen the fault, and this
 * record makes one finding of that.
 *
 * @param anomaly the anomaly whose counts are stated
 * @param called what the callers have seen, or null if the instances know more
 * @param outliers the versions or instances that fail more often than the others, if any do
 * @param affected the calling members that have had bad calls
 */
record ServiceAnomaly(
        ServiceCounts counts,
        Anomaly anomaly,
        @Nullable GroupAnomaly<Called> called,
        @Nullable GroupAnomaly<Served> outliers,
        boolean isSeenByInstances,
        List<Called> affected) {

    /** Decides which of a service's anomalies leads its entry. */
    static final Comparator<ServiceAnomaly> WORST_FIRST = Comparator.comparing(ServiceAnomaly::hasEnded)
            .thenComparing(it -> !it.isOfCaller())
            .thenComparing(ServiceAnomaly::metric);

    /**
     * Prefers the callers' counts, which also have the calls that never arrived, unless those of
     * the instances are more alarming.
     */
    static Optional<ServiceAnomaly> of(ServiceCounts counts, Metric metric) {
        Optional<GroupAnomaly<Called>> called = GroupAnomaly.ofOutliers(counts.callers(), metric, Anomaly::isMostlyBad)
                .or(() -> GroupAnomaly.ofAll(counts.callers(), metric));
        Optional<Anomaly> served =
                judgesInstances(counts, metric) ? AnomalyDetector.among(counts.instances(), metric) : Optional.empty();
        Optional<GroupAnomaly<Served>> outliers = metric == Metric.ERRORS
                ? GroupAnomaly.ofOutliers(counts.instances(), metric, any -> true)
                : Optional.empty();
        Anomaly chosen = Stream.concat(called.map(GroupAnomaly::anomaly).stream(), served.stream())
                .min(Comparator.comparing(Anomaly::hasEnded).thenComparing(it -> !it.isCritical()))
                .or(() -> outliers.map(GroupAnomaly::anomaly))
                .orElse(null);
        if (chosen == null) {
            return Optional.empty();
        }
        Threshold threshold = chosen.threshold();
        GroupAnomaly<Called> ofCallers =
                called.filter(it -> it.anomaly() == chosen).orElse(null);
        List<Called> affected = ofCallers != null
                ? ofCallers.affected()
                : counts.callers().members().stream()
                        .filter(it -> threshold.isReachedBy(threshold.rateOf(it, chosen.age())))
                        .toList();
        BadCallRate ofInstances = BadCallRate.between(
                threshold.ratesOf(counts.instances()), 0, chosen.stated().toAge());
        boolean isSeenByInstances = outliers.isPresent()
                || served.filter(it -> !it.hasEnded()).isPresent()
                || chosen.hasEnded() && threshold.isExceededBy(ofInstances);
        return Optional.of(
                new ServiceAnomaly(counts, chosen, ofCallers, outliers.orElse(null), isSeenByInstances, affected));
    }

    /**
     * An edge service redirects browsers in the normal course of its work. After a rollout, only
     * the callers remember the usual latency.
     */
    private static boolean judgesInstances(ServiceCounts counts, Metric metric) {
        return switch (metric) {
            case ERRORS, CLIENT_ERRORS -> true;
            case REDIRECTS -> false;
            case LATENCY ->
                counts.hasOtherClients()
                        || counts.instances().series().buckets().size()
                                > counts.callers().series().buckets().size();
        };
    }

    String service() {
        return counts.service();
    }

    Metric metric() {
        return anomaly.metric();
    }

    boolean hasEnded() {
        return anomaly.hasEnded() && (outliers == null || outliers.anomaly().hasEnded());
    }

    List<String> callers() {
        return affected.stream().map(Called::application).distinct().toList();
    }

    /** Returns the names of the instances that fail more often than the others. */
    List<String> outlierNames() {
        return outliers == null
                ? List.of()
                : outliers.affected().stream().map(it -> it.member().name()).toList();
    }

    /** Returns whether the calls of some callers are good. */
    boolean sparesCallers() {
        return called != null && !called.spared().isEmpty();
    }

    /** A failing instance is not critical by itself, because callers avoid it. */
    boolean isCritical() {
        return anomaly.isCritical() && (outliers == null || outliers.anomaly() != anomaly);
    }

    @Nullable
    Symptom latestError() {
        return called == null
                ? null
                : Collections.min(
                                affected,
                                Comparator.comparingLong(it -> it.callee().idleMillis()))
                        .callee()
                        .latestError();
    }

    /**
     * Returns whether most calls of one application fail, while the service answers others and has
     * not caused these errors. Timeouts do not count, because the others may only be more patient.
     */
    boolean isOfCaller() {
        return metric() == Metric.ERRORS
                && anomaly.isMostlyBad()
                && sparesCallers()
                && (!isSeenByInstances || latestError() == Symptom.NO_CONNECTION)
                && callers().size() == 1
                && latestError() != Symptom.TIMEOUT;
    }

    ProblemKind kind() {
        if (isOfCaller()) {
            return ProblemKind.CALLER_FAILS;
        }
        return outliers == null ? metric().kind : ProblemKind.INSTANCES_FAIL;
    }

    /** Returns the service or application whose entry states this anomaly. */
    String owner() {
        return isOfCaller() ? callers().get(0) : service();
    }
}
