package io.gossipdiscovery.internal.calls.diagnosis;

import static io.gossipdiscovery.internal.calls.diagnosis.BadCallRate.LIKELY;
import static io.gossipdiscovery.internal.calls.diagnosis.BadCallRate.SIGNIFICANT;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.calls.metrics.CallGraph;
import io.gossipdiscovery.internal.calls.metrics.MemberCounts.Called;
import io.gossipdiscovery.internal.calls.metrics.ServiceCounts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the outages among the calls of a cluster. A failure spreads from a service to its callers,
 * so what began together along a chain is one outage, which is named after the deepest service. A
 * failure that an application has tolerated for long is not taken for the cause of a new one.
 */
final class Outages {

    /** Changes within this time have happened together. */
    private static final int TOGETHER_SECONDS = 15;

    /** The two ends of the same bad requests are counted at least this much alike. */
    private static final double PASSED_ON = 0.8;

    /**
     * The order matters only in a cycle. Errors come last, because open circuit breakers cause them
     * too. A broken service fails the most calls, and the innermost call of a request is the
     * shortest.
     */
    private static final Comparator<ServiceAnomaly> LIKELIEST_FIRST = Comparator.comparing(
                    (ServiceAnomaly it) -> it.metric() == Metric.ERRORS)
            .thenComparing(it -> !it.isCountedByCallers())
            .thenComparing(ServiceAnomaly::sparesCallers)
            .thenComparingDouble(it -> -it.anomaly.peakRate())
            .thenComparingLong(it -> it.anomaly.medianMillis());

    /**
     * Among outages that have spread equally far, the newest critical one comes first, because an
     * older one is probably tolerated. Milder ones are ranked by their size, which puts a batch of
     * long calls last.
     */
    private static final Comparator<Outage> MOST_URGENT_FIRST = Comparator.comparing((Outage it) -> !it.isCritical())
            .thenComparing(it -> !it.has(part -> !part.anomaly.isOver()))
            .thenComparing(it -> !it.has(part -> part.metric() == Metric.ERRORS))
            .thenComparingLong(it -> -it.spread())
            .thenComparingInt(it -> it.isCritical() ? it.origin().anomaly.age() : 0)
            .thenComparingDouble(it -> -it.origin().anomaly.stated.scaledBad());

    /** Includes the anomalies that have just ended, because those of their callers end later. */
    private final List<ServiceAnomaly> all = new ArrayList<>();

    private final Map<String, Set<String>> offered;

    /** The anomaly at which an outage begins, and all that it explains, the nearest first. */
    private record Outage(List<ServiceAnomaly> chain) {

        ServiceAnomaly origin() {
            return chain.get(0);
        }

        /** Returns whether one of the anomalies that have not ended meets a condition. */
        boolean has(Predicate<ServiceAnomaly> condition) {
            return chain.stream().anyMatch(it -> !it.anomaly.hasEnded && condition.test(it));
        }

        boolean isCritical() {
            return has(ServiceAnomaly::isCritical);
        }

        /** Returns the number of services that it has reached. */
        long spread() {
            return chain.stream().map(ServiceAnomaly::service).distinct().count();
        }
    }

    /**
     * Judges each service.
     *
     * @param offered the services of each application
     */
    Outages(List<ServiceCounts> services, Map<String, Set<String>> offered) {
        this.offered = offered;
        for (ServiceCounts it : services) {
            for (Metric metric : Metric.values()) {
                ServiceAnomaly.of(it, metric).ifPresent(all::add);
            }
        }
        Set<ServiceAnomaly> passedOn = all.stream().filter(this::isPassedOn).collect(Collectors.toSet());
        // In a cycle, a caller that fails alone is the strongest evidence of the origin.
        all.sort(Comparator.comparing((ServiceAnomaly it) -> !it.isOfCaller())
                .thenComparing(passedOn::contains)
                .thenComparing(LIKELIEST_FIRST));
    }

    /**
     * Returns whether a service has hardly more bad requests than bad calls of its own. In a cycle,
     * that holds for all services but the broken one.
     */
    private boolean isPassedOn(ServiceAnomaly outer) {
        Map<Metric, Double> badCalls = new EnumMap<>(Metric.class);
        for (ServiceAnomaly inner : all) {
            for (Called it : inner.affected()) {
                if (offers(it.application(), outer.service())) {
                    badCalls.merge(
                            inner.metric(),
                            it.weight()
                                    * inner.anomaly
                                            .threshold
                                            .rateOf(it, outer.anomaly.age())
                                            .bad(),
                            Double::sum);
                }
            }
        }
        return badCalls.values().stream().anyMatch(it -> it > PASSED_ON * outer.badRequests());
    }

    /** Returns the most serious anomaly that a service has now. */
    Optional<ServiceAnomaly> worstOf(String service) {
        return all.stream()
                .filter(it -> !it.anomaly.hasEnded && it.service().equalsIgnoreCase(service))
                .min(Comparator.comparing(ServiceAnomaly::metric));
    }

    Optional<ServiceAnomaly> errorsOf(String service) {
        return worstOf(service).filter(it -> it.metric() == Metric.ERRORS);
    }

    List<Problem> problems(Instant now) {
        List<Outage> outages = new ArrayList<>();
        for (ServiceAnomaly origin : all) {
            if (outages.stream().noneMatch(it -> it.chain.contains(origin))) {
                List<ServiceAnomaly> chain = explainedBy(origin);
                outages.removeIf(it -> chain.contains(it.origin()));
                outages.add(new Outage(chain));
            }
        }
        return outages.stream()
                .filter(it -> it.has(any -> true))
                .sorted(MOST_URGENT_FIRST)
                .map(it -> describe(it, now))
                .toList();
    }

    private List<ServiceAnomaly> explainedBy(ServiceAnomaly origin) {
        List<ServiceAnomaly> chain = new ArrayList<>(List.of(origin));
        for (int i = 0; i < chain.size(); i++) {
            ServiceAnomaly inner = chain.get(i);
            for (ServiceAnomaly outer : all) {
                if (!chain.contains(outer)
                        && leadsTo(inner, outer)
                        && beganTogether(inner.anomaly, outer.anomaly)
                        && !outlasts(outer.anomaly, inner)) {
                    chain.add(outer);
                }
            }
        }
        return chain;
    }

    /** Returns whether the inner calls can be the reason for the outer ones. */
    private boolean leadsTo(ServiceAnomaly inner, ServiceAnomaly outer) {
        boolean canCause = inner.metric() == outer.metric()
                || outer.metric() == Metric.ERRORS
                || inner.metric() == Metric.ERRORS && outer.metric() == Metric.LATENCY;
        // An application counts the requests to all its services under the first one.
        if (inner.service().equalsIgnoreCase(outer.service())
                || !outer.isCountedByCallers() && offers(outer.service(), inner.service())) {
            return canCause;
        }
        boolean isNext = inner.affected().stream().anyMatch(it -> offers(it.application(), outer.service()))
                || inner.isOfCaller() && inner.callers().equals(outer.callers());
        return canCause && isNext && isLargeEnough(inner.anomaly, outer.anomaly);
    }

    private boolean offers(String application, String service) {
        return offered.getOrDefault(application, Set.of()).contains(service);
    }

    /**
     * A batch of unusual calls cannot explain far more bad requests. That needs an open circuit
     * breaker, or hanging calls that occupy all threads, and both must have come first.
     */
    private static boolean isLargeEnough(Anomaly inner, Anomaly outer) {
        boolean canBlock = inner.metric() != Metric.LATENCY || inner.isMostlyBad() && !inner.isOver();
        return inner.metric() == Metric.ERRORS
                || canBlock && inner.age() >= outer.minAge()
                || 2 * inner.whole.scaledBad()
                        >= outer.between(outer.healthySeconds, inner.age()).scaledBad();
    }

    private static boolean beganTogether(Anomaly inner, Anomaly outer) {
        // Slow calls make their caller fail only once they occupy all its threads.
        int delay = inner.metric() == Metric.LATENCY && outer.metric() == Metric.ERRORS
                ? Anomaly.MEMORY_SECONDS
                : TOGETHER_SECONDS;
        return outer.age() >= inner.healthySeconds - TOGETHER_SECONDS
                && !precedes(inner, outer, delay)
                && (!precedes(outer, inner, TOGETHER_SECONDS) || hasRisenWith(outer, inner));
    }

    /**
     * Returns whether the second calls were still good for some time after the first had gone bad.
     */
    private static boolean precedes(Anomaly first, Anomaly second, int seconds) {
        BadCallRate meanwhile = second.between(second.age(), first.minAge() - seconds);
        return !second.threshold.isReachedBy(meanwhile) && meanwhile.evidenceAbove(second.whole.value()) < -LIKELY;
    }

    /**
     * Returns whether an older anomaly became worse when a newer one began. Two faults in quick
     * succession look like one anomaly with a dip.
     */
    private static boolean hasRisenWith(Anomaly older, Anomaly newer) {
        BadCallRate dip = older.between(newer.minAge(), Math.min(newer.age() + TOGETHER_SECONDS, older.minAge()));
        return older.between(older.healthySeconds, newer.minAge()).evidenceAbove(dip) > SIGNIFICANT;
    }

    /**
     * Returns whether the outer calls are still bad well after all affected callers have seen the
     * inner service recover. A caller with an open circuit breaker has not.
     */
    private static boolean outlasts(Anomaly outer, ServiceAnomaly inner) {
        int healthy = inner.anomaly.healthySeconds;
        int seen = inner.affected().stream()
                .mapToInt(it -> inner.anomaly.threshold.rateOf(it, healthy).toAge())
                .min()
                .orElse(healthy);
        return outer.threshold.isExceededBy(outer.between(0, Math.min(seen - TOGETHER_SECONDS, outer.stated.toAge())));
    }

    private static Problem describe(Outage outage, Instant now) {
        String subject = outage.origin().subject();
        List<ServiceAnomaly> own = outage.chain.stream()
                .filter(it -> it.subject().equals(subject)
                        && it.isOfCaller() == outage.origin().isOfCaller())
                .sorted(Comparator.comparing((ServiceAnomaly it) -> it.anomaly.hasEnded)
                        .thenComparing(ServiceAnomaly::metric))
                .toList();
        ServiceAnomaly first = own.get(0);
        List<String> detail = new ArrayList<>(first.details());
        own.stream().skip(1).filter(it -> !it.anomaly.hasEnded).limit(1).forEach(it -> detail.add(it.summary()));
        // Of the effects, the worst and outermost one is closest to what users see. A version that
        // fails alone says even more.
        outage.chain.stream()
                .filter(it -> !own.contains(it) && !it.anomaly.hasEnded)
                .max(Comparator.comparing((ServiceAnomaly it) -> !it.outliers().isEmpty())
                        .thenComparing(ServiceAnomaly::isCritical)
                        .thenComparing(it -> it.metric() == Metric.ERRORS)
                        .thenComparing(outage.chain::indexOf))
                .ifPresent(it -> detail.add("Further up, " + it.summary()));
        Anomaly anomaly = first.anomaly;
        return new Problem(
                first.kind(),
                subject,
                Problem.Severity.of(outage.isCritical()),
                first.summary(),
                String.join(" ", detail),
                anomaly.isDated() ? CallGraph.timeOf(anomaly.age(), now) : null,
                anomaly.earlierRate(),
                own.stream().map(ServiceAnomaly::service).distinct().toList(),
                outage.chain.stream()
                        .flatMap(it -> it.callers().stream())
                        .distinct()
                        .toList());
    }
}
