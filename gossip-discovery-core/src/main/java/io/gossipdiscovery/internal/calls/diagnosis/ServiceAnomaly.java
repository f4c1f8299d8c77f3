package io.gossipdiscovery.internal.calls.diagnosis;

import static io.gossipdiscovery.internal.report.Sentences.byName;
import static io.gossipdiscovery.internal.report.Sentences.names;

import io.gossipdiscovery.internal.calls.balancer.CallCounts;
import io.gossipdiscovery.internal.calls.balancer.Symptom;
import io.gossipdiscovery.internal.calls.metrics.MemberCounts.Called;
import io.gossipdiscovery.internal.calls.metrics.MemberCounts.Served;
import io.gossipdiscovery.internal.calls.metrics.MemberGroup;
import io.gossipdiscovery.internal.calls.metrics.ServiceCounts;
import io.gossipdiscovery.model.ProblemKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is wrong with one metric of one service. Its callers and its instances may both have seen
 * the fault, and this class makes one statement of that.
 */
final class ServiceAnomaly {

    private static final Comparator<GroupAnomaly<?>> ONGOING_FIRST = Comparator.comparing(it -> it.anomaly().hasEnded);

    /** The anomaly whose metrics are stated. */
    final Anomaly anomaly;

    private final ServiceCounts counts;

    /** What the callers have seen, or null if the instances know more. */
    private final @Nullable GroupAnomaly<Called> called;

    /** The versions or instances that fail more often than the others. */
    private final @Nullable GroupAnomaly<Served> outliers;

    private final boolean isSeenByInstances;
    private final List<Called> affected;

    private ServiceAnomaly(
            ServiceCounts counts,
            Anomaly anomaly,
            @Nullable GroupAnomaly<Called> called,
            @Nullable GroupAnomaly<Served> outliers,
            boolean isSeenByInstances) {
        this.counts = counts;
        this.anomaly = anomaly;
        this.called = called;
        this.outliers = outliers;
        this.isSeenByInstances = isSeenByInstances;
        Threshold threshold = anomaly.threshold;
        affected = called != null
                ? called.affected()
                : counts.callers().members().stream()
                        .filter(it -> threshold.isReachedBy(threshold.rateOf(it, anomaly.age())))
                        .toList();
    }

    /**
     * Prefers the callers' counts, which also have the calls that never arrived, unless those of
     * the instances are more alarming.
     */
    static Optional<ServiceAnomaly> of(ServiceCounts counts, Metric metric) {
        Optional<GroupAnomaly<Called>> called = Stream.of(
                        GroupAnomaly.ofOutliers(counts.callers(), metric, it -> it.isMostlyBad() && !it.hasEnded),
                        GroupAnomaly.ofAll(counts.callers(), metric))
                .flatMap(Optional::stream)
                .min(ONGOING_FIRST);
        Optional<Anomaly> served =
                judgesInstances(counts, metric) ? Anomaly.among(counts.instances(), metric) : Optional.empty();
        Optional<GroupAnomaly<Served>> outliers =
                metric == Metric.ERRORS ? failingInstances(counts.instances()) : Optional.empty();
        return Stream.concat(called.map(GroupAnomaly::anomaly).stream(), served.stream())
                .min(Comparator.comparing((Anomaly it) -> it.hasEnded).thenComparing(it -> !it.isCritical()))
                .filter(it -> !it.hasEnded || outliers.isEmpty())
                .or(() -> outliers.map(GroupAnomaly::anomaly))
                .map(chosen -> new ServiceAnomaly(
                        counts,
                        chosen,
                        called.filter(it -> it.anomaly() == chosen).orElse(null),
                        outliers.orElse(null),
                        outliers.isPresent()
                                || served.filter(it -> !it.isOver() || chosen.isOver())
                                        .isPresent()));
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

    private static Optional<GroupAnomaly<Served>> failingInstances(MemberGroup<Served> all) {
        return GroupAnomaly.ofOutliers(all, Metric.ERRORS, it -> !it.hasEnded).filter(it -> !it.anomaly().hasEnded);
    }

    String service() {
        return counts.service();
    }

    Metric metric() {
        return anomaly.metric();
    }

    /** Returns how many requests have been bad since the anomaly began, from any client. */
    double badRequests() {
        return Math.max(
                anomaly.whole.scaledBad(),
                BadCallRate.between(anomaly.threshold.ratesOf(counts.instances()), 0, anomaly.age())
                        .scaledBad());
    }

    /** Returns the calling members that have had bad calls. */
    List<Called> affected() {
        return affected;
    }

    List<String> callers() {
        return affected.stream().map(Called::application).distinct().toList();
    }

    /** Returns the names of the instances that fail more often than the others. */
    List<String> outliers() {
        return outliers == null
                ? List.of()
                : outliers.affected().stream().map(it -> it.member().name()).toList();
    }

    boolean isCountedByCallers() {
        return called != null;
    }

    /** Returns whether the calls of some callers are good. */
    boolean sparesCallers() {
        return called != null && !called.spared().isEmpty();
    }

    /** A failing instance is not critical by itself, because callers avoid it. */
    boolean isCritical() {
        return anomaly.isCritical() && (outliers == null || outliers.anomaly() != anomaly);
    }

    private @Nullable Symptom latestError() {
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

    /** Returns the service, application or member to look at. */
    String subject() {
        if (called == null || !isOfCaller()) {
            return service();
        }
        return affected.size() == 1
                ? namesOf(affected, called.spared())
                : callers().get(0);
    }

    String summary() {
        return outliers == null ? rate() : compare(outliers);
    }

    private String rate() {
        if (called == null) {
            return anomaly.summary("requests to " + service());
        }
        return anomaly.summary((counts.hasUncountedCallers() ? "counted calls " : "calls ")
                + (sparesCallers() ? "from " + namesOf(affected, called.spared()) + " " : "")
                + "to "
                + service());
    }

    /** Returns a sentence such as "orders 1.5 fails 9 of 10 requests, and 1.4 none of 590." */
    private String compare(GroupAnomaly<Served> it) {
        Set<String> failing = byName(it.affected().stream(), Served::version).keySet();
        Set<String> healthy = byName(it.spared().stream(), Served::version).keySet();
        boolean isVersion = Collections.disjoint(failing, healthy) && !failing.contains("");
        boolean isOne = (isVersion ? failing : it.affected()).size() == 1;
        return "%s %s %s requests, and %s %s."
                .formatted(
                        isVersion ? service() + " " + names(failing.stream()) : names(outliers().stream()),
                        it.anomaly().isOver() ? "failed" : isOne ? "fails" : "fail",
                        it.anomaly().stated.counts(),
                        isVersion && !healthy.contains("") ? names(healthy.stream()) : "the rest of " + service(),
                        it.meanwhile().counts());
    }

    /** Returns the sentences below the summary. */
    List<String> details() {
        List<String> all = new ArrayList<>();
        if (outliers == null) {
            all.add(anomaly.evidence(latestError()));
        } else if (outliers.anomaly() != anomaly) {
            all.add(rate());
        }
        all.add(whatFails());
        if (called != null && sparesCallers()) {
            all.add("Of the calls from %s, %s %s."
                    .formatted(
                            namesOf(called.spared(), affected),
                            called.meanwhile().percentage(),
                            anomaly.threshold.verb(false)));
        } else if (!affected.isEmpty()) {
            all.add("This affects " + names(callers().stream()) + ".");
        }
        all.remove("");
        return all;
    }

    /**
     * Says nothing if the instances have seen too few of the failures, because theirs are then
     * other ones.
     */
    private String whatFails() {
        BadCallRate stated = (outliers == null ? anomaly : outliers.anomaly()).stated;
        List<Served> instances = outliers == null ? counts.instances().members() : outliers.affected();
        CallCounts served = MemberGroup.of(instances).scaled().between(0, stated.toAge());
        if (metric() == Metric.ERRORS && 2 * served.errors() > stated.scaledBad()) {
            return FailureSummary.of(instances, it -> it >= 500, stated.toAge());
        }
        if (metric() == Metric.CLIENT_ERRORS && 2 * served.clientErrors() > stated.scaledBad()) {
            // Instances see an anomaly only in statuses other than 404, so it tells which have
            // risen.
            boolean isNotFound =
                    !isSeenByInstances && 2 * served.get(CallCounts.Counter.NOT_FOUND) > served.clientErrors();
            return FailureSummary.of(instances, it -> it < 500 && (it == 404) == isNotFound, stated.toAge());
        }
        return "";
    }

    /** Names a member instead of its application if that also has a member on the other side. */
    private static String namesOf(List<Called> side, List<Called> otherSide) {
        Set<String> divided = byName(otherSide.stream(), Called::application).keySet();
        return names(side.stream()
                .map(it -> divided.contains(it.application()) ? it.member().name() : it.application()));
    }
}
