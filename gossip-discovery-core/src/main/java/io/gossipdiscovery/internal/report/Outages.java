package io.gossipdiscovery.internal.report;

import static io.gossipdiscovery.internal.report.Sentences.byName;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.balancer.CallSeries;
import io.gossipdiscovery.model.ProblemKind;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the outages among the calls of a cluster. A failure spreads from a service to its callers,
 * so what began together along a chain is one outage, which is named after the deepest service. A
 * failure that an application has tolerated for long is not taken for the cause of a new one.
 */
final class Outages {

    /** Changes within this time have happened together. */
    private static final int TOGETHER_SECONDS = 15;

    /**
     * The order matters only in a cycle. A broken service fails the most calls, and the innermost
     * call of a request is the shortest.
     */
    private static final Comparator<BadCalls> LIKELIEST_FIRST =
            Comparator.comparing((BadCalls it) -> !it.spared().isEmpty())
                    .thenComparingDouble(it -> -it.finding().change().now().value())
                    .thenComparingLong(
                            it ->
                                    it.finding()
                                            .series()
                                            .between(0, it.finding().change().now().toAge())
                                            .meanMillis());

    private final List<BadCalls> all = new ArrayList<>();
    private final Map<String, Set<String>> offered;

    /** The calls at which an outage begins, and all that they explain, the nearest first. */
    private record Outage(List<BadCalls> chain) {

        BadCalls origin() {
            return chain.get(0);
        }

        boolean isSevere() {
            return chain.stream().anyMatch(it -> it.finding().isSevere());
        }

        /** Returns the number of services that it has reached. */
        long spread() {
            return chain.stream().map(BadCalls::service).distinct().count();
        }
    }

    /**
     * Judges the calls to each service.
     *
     * @param offered the services of each application
     */
    Outages(List<MemberCalls> reports, Map<String, Set<String>> offered) {
        this.offered = offered;
        for (List<MemberCalls> toService :
                byName(reports.stream(), MemberCalls::service).values()) {
            Set<ProblemKind> found = new HashSet<>();
            for (Measure measure : Measure.values()) {
                BadCalls.among(toService, measure)
                        .filter(any -> found.add(measure.kind))
                        .ifPresent(all::add);
            }
        }
        all.sort(LIKELIEST_FIRST);
    }

    /** Returns the finding about the errors of the calls to a service, if there is one. */
    Optional<BadCalls> errorsOf(String service) {
        return all.stream()
                .filter(
                        it ->
                                it.kind() == ProblemKind.CALLS_FAIL
                                        && it.service().equalsIgnoreCase(service))
                .findAny();
    }

    /**
     * Returns the severe outages first, then those that have spread furthest, and otherwise the
     * newest.
     */
    List<Problem> problems(Instant now) {
        List<Outage> outages = new ArrayList<>();
        for (BadCalls origin : all) {
            if (outages.stream().noneMatch(it -> it.chain.contains(origin))) {
                List<BadCalls> chain = explainedBy(origin);
                outages.removeIf(it -> chain.contains(it.origin()));
                outages.add(new Outage(chain));
            }
        }
        outages.sort(
                Comparator.comparing((Outage it) -> !it.isSevere())
                        .thenComparingLong(it -> -it.spread())
                        .thenComparingInt(it -> it.origin().finding().change().age()));
        return outages.stream().map(it -> describe(it, now)).toList();
    }

    private List<BadCalls> explainedBy(BadCalls origin) {
        List<BadCalls> chain = new ArrayList<>(List.of(origin));
        for (int i = 0; i < chain.size(); i++) {
            for (BadCalls outer : all) {
                if (leadsTo(chain.get(i), outer)
                        && beganTogether(chain.get(i).finding(), outer.finding())
                        && !chain.contains(outer)) {
                    chain.add(outer);
                }
            }
        }
        return chain;
    }

    /** Returns whether the inner calls can be the reason for the outer ones. */
    private boolean leadsTo(BadCalls inner, BadCalls outer) {
        boolean areAlike = inner.kind() == outer.kind() || inner.areLate() && outer.areLate();
        boolean fails = outer.kind() == ProblemKind.CALLS_FAIL;
        if (inner.service().equalsIgnoreCase(outer.service())) {
            return areAlike || fails;
        }
        boolean isNext =
                inner.callers().stream()
                                .anyMatch(
                                        it ->
                                                offered.getOrDefault(it, Set.of())
                                                        .contains(outer.service()))
                        || inner.isOfCaller() && inner.callers().equals(outer.callers());
        return isNext && (areAlike || fails && inner.kind() == ProblemKind.CALLS_DECLINED);
    }

    private static boolean beganTogether(Finding inner, Finding outer) {
        // Slow calls make their caller fail only once they occupy all its threads.
        int delay = inner.measure().seconds > 0 ? Finding.MEMORY_SECONDS : TOGETHER_SECONDS;
        return !precedes(inner.change(), outer.change(), delay)
                && !precedes(outer.change(), inner.change(), TOGETHER_SECONDS);
    }

    /**
     * Returns whether the second calls were still good for some time after the first had gone bad.
     */
    private static boolean precedes(Change first, Change second, int seconds) {
        return first.age() - seconds > second.before().fromAge();
    }

    private static Problem describe(Outage outage, Instant now) {
        String subject = outage.origin().subject();
        List<BadCalls> own =
                outage.chain.stream()
                        .filter(
                                it ->
                                        it.subject().equals(subject)
                                                && it.isOfCaller() == outage.origin().isOfCaller())
                        .sorted(Comparator.comparing(it -> it.finding().measure()))
                        .toList();
        BadCalls first = own.get(0);
        List<String> detail = new ArrayList<>(List.of(first.detail()));
        own.stream().skip(1).limit(1).forEach(it -> detail.add(it.summary()));
        // Of the effects, the worst and outermost one is closest to what users see.
        outage.chain.stream()
                .filter(it -> !own.contains(it))
                .max(
                        Comparator.comparing((BadCalls it) -> it.finding().isSevere())
                                .thenComparing(it -> it.kind() == ProblemKind.CALLS_FAIL)
                                .thenComparing(outage.chain::indexOf))
                .ifPresent(it -> detail.add("Further up, " + it.summary()));
        Change change = first.finding().change();
        // A fault that began during a long pause in the calls has no known time.
        boolean isDated = change.before().fromAge() - change.age() <= CallSeries.STEP_SECONDS;
        return new Problem(
                first.isOfCaller() ? ProblemKind.CALLER_FAILS : first.kind(),
                subject,
                outage.isSevere(),
                first.summary(),
                String.join(" ", detail),
                isDated ? CallGraph.timeOf(change.age(), now) : null,
                first.finding().before(),
                own.stream().map(BadCalls::service).distinct().toList(),
                outage.chain.stream().flatMap(it -> it.callers().stream()).distinct().toList());
    }
}
