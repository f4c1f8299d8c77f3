package io.gossipdiscovery.calls.internal.diagnosis;

import static io.gossipdiscovery.internal.report.Sentences.byName;
import static io.gossipdiscovery.internal.report.Sentences.names;

import io.gossipdiscovery.calls.internal.balancer.CallCounts;
import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.calls.internal.balancer.Symptom;
import io.gossipdiscovery.calls.internal.metrics.MemberCounts.Called;
import io.gossipdiscovery.calls.internal.metrics.MemberCounts.Served;
import io.gossipdiscovery.calls.internal.metrics.MemberGroup;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.report.Sentences;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Puts anomalies into words. Each sentence states counts, and none says which failure has caused another. */
final class CallWording {

    /** How many called services an entry names. Those with the lowest error rates are left out. */
    private static final int MAX_CALLEES = 3;

    /** How far before an anomaly its own calls are counted, to include those that have opened a circuit breaker. */
    private static final int LEAD_SECONDS = 5;

    private CallWording() {}

    /**
     * Returns the entry of one service.
     *
     * @param found its anomalies, the worst first. Ended ones are left out while another lasts
     * @param ownCalls the calls that it has made to each other service
     */
    static Problem entry(List<ServiceAnomaly> found, List<MemberGroup<Called>> ownCalls, Instant now) {
        ServiceAnomaly first = found.get(0);
        List<ServiceAnomaly> all =
                found.stream().filter(it -> it.hasEnded() == first.hasEnded()).toList();
        Anomaly anomaly = first.anomaly();
        List<String> detail = details(first, ownCalls);
        all.stream().skip(1).forEach(it -> detail.add(summary(it)));
        GroupAnomaly<Called> called = first.called();
        boolean isOneMember = first.isOfCaller() && first.affected().size() == 1;
        return new Problem(
                first.kind(),
                isOneMember && called != null ? namesOf(called.affected(), called.spared()) : first.owner(),
                Problem.Severity.of(all.stream().anyMatch(ServiceAnomaly::isCritical)),
                summary(first),
                String.join(" ", detail),
                anomaly.isDated() ? CallSeries.timeOf(anomaly.age(), now) : null,
                earlierRate(anomaly),
                all.stream().map(ServiceAnomaly::service).distinct().toList(),
                all.stream().flatMap(it -> it.callers().stream()).distinct().toList(),
                first.owner(),
                first.hasEnded());
    }

    private static List<String> failedCalls(List<MemberGroup<Called>> ownCalls, ServiceAnomaly stated) {
        int age = stated.anomaly().age() + LEAD_SECONDS;
        return ownCalls.stream()
                .filter(it -> !it.first().service().equalsIgnoreCase(stated.service()))
                .map(it -> Map.entry(it, it.series().between(0, age)))
                .filter(it -> it.getValue().errors() > 0)
                .sorted(Map.Entry.comparingByValue(
                        Comparator.comparingDouble(it -> (double) -it.errors() / it.calls())))
                .limit(MAX_CALLEES)
                .map(it -> String.format(
                        Locale.ROOT,
                        "%,d of its %,d calls to %s failed in the last %d s.",
                        it.getValue().errors(),
                        it.getValue().calls(),
                        it.getKey().first().service(),
                        it.getKey().series().reach(age)))
                .toList();
    }

    /** Returns the rate before an anomaly, or an empty string if it is unknown. */
    static String earlierRate(Anomaly it) {
        return it.earlier().calls() > 0 ? it.earlier().percentage() : "";
    }

    /**
     * Returns a sentence such as "24 % of the calls to stock fail."
     *
     * @param which a text such as "calls to stock"
     */
    static String rate(Anomaly it, String which) {
        boolean isPast = it.state() != Anomaly.State.ONGOING;
        return "%s of the %s%s %s."
                .formatted(it.stated().percentage(), isPast ? "recent " : "", which, verb(it, isPast));
    }

    /** Says what bad calls do or did, as the end of a sentence. */
    private static String verb(Anomaly it, boolean isPast) {
        long millis = it.threshold().slowMillis();
        return switch (it.metric()) {
            case ERRORS -> isPast ? "failed" : "fail";
            case CLIENT_ERRORS -> (isPast ? "got" : "get") + " a client error (4xx)";
            case REDIRECTS -> (isPast ? "were" : "are") + " redirected";
            case LATENCY ->
                (isPast ? "took" : "take") + " over " + (millis < 1000 ? millis + " ms" : millis / 1000 + " s");
        };
    }

    /**
     * Returns the counts behind the summary and their period, as sentences.
     *
     * @param latestError how the latest failed call has ended, or null for served requests
     */
    static String evidence(Anomaly it, @Nullable Symptom latestError) {
        BadCallRate stated = it.stated();
        CallSeries series = it.series();
        StringBuilder text = new StringBuilder("That is " + stated.counts());
        text.append(stated.scaledCalls() > stated.calls() ? " in a sample of" : " in");
        text.append(" the last ").append(stated.toAge()).append(" s");
        if (it.metric() == Metric.ERRORS && latestError != null && latestError != Symptom.ERROR && !it.hasEnded()) {
            text.append(", of which the latest ").append(latestError.text());
        }
        if (it.metric() == Metric.LATENCY) {
            text.append(series.waiting() == 0 ? "" : ", with " + series.waiting() + " still waiting");
            text.append(". The p95 latency rose from about %s to %s"
                    .formatted(
                            Sentences.duration(it.threshold().baseline.quantileMillis(0.95)),
                            Sentences.duration(series.between(stated.fromAge(), stated.toAge())
                                    .quantileMillis(0.95))));
        }
        if (it.hasEnded()) {
            text.append(". The latest ones no longer ").append(verb(it, false));
        } else if (it.state() == Anomaly.State.IDLE && latestError != null) {
            text.append(". No call has followed, as with an open circuit breaker");
        }
        return text + ".";
    }

    private static String summary(ServiceAnomaly it) {
        return it.outliers() == null ? rate(it) : compare(it, it.outliers());
    }

    private static String rate(ServiceAnomaly it) {
        GroupAnomaly<Called> called = it.called();
        if (called == null) {
            return rate(it.anomaly(), "requests to " + it.service());
        }
        String calls = it.counts().hasUncountedCallers() ? "counted calls" : "calls";
        String from = it.sparesCallers() ? " from " + namesOf(called.affected(), called.spared()) : "";
        return rate(it.anomaly(), calls + from + " to " + it.service());
    }

    /** Returns a sentence such as "orders 1.5 fails 9 of 10 requests, and 1.4 none of 590." */
    private static String compare(ServiceAnomaly found, GroupAnomaly<Served> it) {
        Set<String> failing = byName(it.affected().stream(), Served::version).keySet();
        Set<String> healthy = byName(it.spared().stream(), Served::version).keySet();
        boolean isVersion = Collections.disjoint(failing, healthy) && !failing.contains("");
        boolean isOne = (isVersion ? failing : it.affected()).size() == 1;
        return "%s %s %s requests, and %s %s."
                .formatted(
                        isVersion
                                ? found.service() + " " + names(failing.stream())
                                : names(found.outlierNames().stream()),
                        it.anomaly().hasEnded() ? "failed" : isOne ? "fails" : "fail",
                        it.anomaly().stated().counts(),
                        isVersion && !healthy.contains("") ? names(healthy.stream()) : "the rest of " + found.service(),
                        it.meanwhile().counts());
    }

    private static List<String> details(ServiceAnomaly it, List<MemberGroup<Called>> ownCalls) {
        List<String> all = new ArrayList<>();
        if (it.outliers() == null || it.outliers().anomaly() != it.anomaly()) {
            all.add((it.outliers() == null ? "" : rate(it) + " ") + evidence(it.anomaly(), it.latestError()));
        }
        all.add(whatFails(it));
        all.addAll(failedCalls(ownCalls, it));
        GroupAnomaly<Called> called = it.called();
        if (called != null && it.sparesCallers()) {
            String others = namesOf(called.spared(), called.affected());
            all.add("Of the calls from %s, %s %s."
                    .formatted(others, called.meanwhile().percentage(), verb(it.anomaly(), false)));
        } else if (!it.affected().isEmpty()) {
            all.add((it.hasEnded() ? "This affected " : "This affects ") + names(it.callers().stream()) + ".");
        }
        all.remove("");
        return all;
    }

    /**
     * Says nothing if the instances have seen too few of the failures, because theirs are then
     * other ones.
     */
    private static String whatFails(ServiceAnomaly found) {
        GroupAnomaly<Served> outliers = found.outliers();
        BadCallRate stated = (outliers == null ? found.anomaly() : outliers.anomaly()).stated();
        List<Served> instances = outliers == null ? found.counts().instances().members() : outliers.affected();
        CallCounts served = MemberGroup.of(instances).scaled().between(0, stated.toAge());
        if (found.metric() == Metric.ERRORS && 2 * served.errors() > stated.scaledBad()) {
            return FailureSummary.of(instances, it -> it >= 500, stated.toAge());
        }
        if (found.metric() == Metric.CLIENT_ERRORS && 2 * served.clientErrors() > stated.scaledBad()) {
            // Instances see an anomaly only in statuses other than 404, so it tells which have
            // risen.
            boolean isNotFound =
                    !found.isSeenByInstances() && 2 * served.get(CallCounts.Counter.NOT_FOUND) > served.clientErrors();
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
