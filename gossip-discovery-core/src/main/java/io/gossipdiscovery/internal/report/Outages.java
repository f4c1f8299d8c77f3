package io.gossipdiscovery.internal.report;

import static io.gossipdiscovery.internal.report.Sentences.byName;
import static io.gossipdiscovery.internal.report.Sentences.names;
import static io.gossipdiscovery.model.ProblemKind.CALLER_FAILS;
import static io.gossipdiscovery.model.ProblemKind.CALLS_FAIL;
import static io.gossipdiscovery.model.ProblemKind.CALLS_SLOW;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.balancer.RecentCalls;
import io.gossipdiscovery.internal.balancer.Streak;
import io.gossipdiscovery.internal.balancer.Symptom;
import io.gossipdiscovery.internal.report.Route.Report;
import io.gossipdiscovery.model.ProblemKind;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the outages among the calls of a cluster. A failure spreads from a service to its callers,
 * so each outage is told once, at the calls where it begins.
 *
 * <p>Two routes belong to one outage only if one leads to the caller of the other, and both went
 * wrong at the same time. A failure that an application has tolerated for long is therefore not
 * taken for the cause of a new one.
 */
final class Outages {
    /** Calls that take this long can pile up until they occupy all threads of their caller. */
    private static final long PILING_MILLIS = 1_000;

    /** How much later the callers of an application may fail because its own calls pile up. */
    private static final long PILING_DELAY_MILLIS = 120_000;

    /** After this time without a call, the failures are told in the past tense. */
    private static final long IDLE_MILLIS = 10_000;

    /** An outage of this age comes after the newer ones, because it is probably known. */
    private static final long OLD_MILLIS = Diagnoser.RECENT.toMillis();

    /** Other callers show that a service works only with this many calls since the onset. */
    private static final int MIN_SUCCESSES = 5;

    /** The share of those calls that may have failed nevertheless. */
    private static final double USUAL_FAILURES = 0.1;

    private final Map<String, List<Route>> byService;
    private final Map<String, Set<String>> offered;
    private final Instant now;

    /** The routes whose calls go wrong. Routes are compared by identity, which is much cheaper. */
    private final Map<Route, Onset> onsets = new IdentityHashMap<>();

    /** The routes at which an outage begins, each with itself and all routes that it explains. */
    private final Map<Route, List<Route>> origins = new IdentityHashMap<>();

    private final List<Route> troubled;

    /** For each service of a troubled route, the members whose calls to it succeed meanwhile. */
    private final Map<String, List<Report>> succeeding =
            new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /**
     * A problem, and what decides its rank.
     *
     * @param spread the number of applications that fail further up. It is zero if the callers
     *     tolerate the outage
     */
    private record Outage(Problem problem, long beganMillis, int spread) {

        /** Among outages that began together, one that only a single caller has ranks first. */
        long rankedAge() {
            return beganMillis - (problem.kind() == CALLER_FAILS ? Onset.OVERLAP_MILLIS : 0);
        }
    }

    /**
     * Relates the routes to each other.
     *
     * @param offered the services of each application
     */
    Outages(List<Route> routes, Map<String, Set<String>> offered, Instant now) {
        this.offered = offered;
        this.now = now;
        byService = byName(routes.stream(), Route::service);
        troubled = routes.stream().filter(it -> !it.troubled().isEmpty()).toList();
        for (Route it : troubled) {
            // After a restart, only the other callers of a service know when it began to fail.
            boolean isWitness =
                    it.troubled().stream().anyMatch(report -> report.streak().hasWorked());
            onsets.put(it, Onset.of(isWitness ? it.troubled() : troubledOf(to(it.service()))));
        }
        byName(troubled.stream(), Route::service)
                .keySet()
                .forEach(it -> succeeding.put(it, findSucceeding(it)));
        // The order matters only in a cycle, whose first route becomes the origin. No call to a
        // broken service succeeds, and the innermost call of a request is the shortest.
        Comparator<Route> likeliestFirst =
                Comparator.comparing((Route it) -> !succeeding(it.service()).isEmpty())
                        .thenComparingLong(it -> Route.sum(it.troubled()).averageMillis());
        Set<Route> explained = identitySet();
        for (Route route : troubled.stream().sorted(likeliestFirst).toList()) {
            if (!explained.contains(route)) {
                List<Route> chain = upstreamOf(route);
                explained.addAll(chain);
                chain.forEach(origins::remove);
                origins.put(route, chain);
            }
        }
        origins.values().removeIf(chain -> chain.stream().noneMatch(Route::isFailing));
    }

    private static Set<Route> identitySet() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }

    /** Returns a route, and then those that it explains, the nearest first. */
    private List<Route> upstreamOf(Route origin) {
        List<Route> chain = new ArrayList<>(List.of(origin));
        Set<Route> seen = identitySet();
        seen.add(origin);
        for (int i = 0; i < chain.size(); i++) {
            Route inner = chain.get(i);
            into(inner.caller())
                    .filter(outer -> onsets.containsKey(outer) && explains(inner, outer))
                    .filter(seen::add)
                    .forEach(chain::add);
        }
        return chain;
    }

    /** Returns the routes to the services of an application. */
    private Stream<Route> into(String application) {
        return offered.getOrDefault(application, Set.of()).stream().flatMap(it -> to(it).stream());
    }

    private List<Route> to(String service) {
        return byService.getOrDefault(service, List.of());
    }

    private Onset onset(Route route) {
        return Objects.requireNonNull(onsets.get(route));
    }

    private boolean explains(Route inner, Route outer) {
        boolean mayPileUp =
                !inner.isFailing() || Route.sum(inner.troubled()).averageMillis() >= PILING_MILLIS;
        long delay = mayPileUp ? PILING_DELAY_MILLIS : Onset.OVERLAP_MILLIS;
        return !onset(outer).outlasted(onset(inner), delay) && !onset(inner).isAfter(onset(outer));
    }

    /** Returns whether an outage begins at a route although other calls to its service succeed. */
    boolean isOwnFault(Route route) {
        return origins.containsKey(route) && !succeeding(route.service()).isEmpty();
    }

    private List<Report> succeeding(String service) {
        return succeeding.getOrDefault(service, List.of());
    }

    private List<Report> findSucceeding(String service) {
        List<Route> routes = to(service);
        long began = Onset.of(troubledOf(routes)).beganMillis();
        List<Report> others =
                routes.stream()
                        .flatMap(
                                route ->
                                        route.all().stream()
                                                .filter(it -> !route.troubled().contains(it)))
                        .toList();
        List<Report> working =
                others.stream()
                        .filter(it -> it.streak().workedMillis() + Streak.MIN_MILLIS < began)
                        .toList();
        // The figures cover a longer time than a new outage.
        double part = Math.min(1, (double) began / RecentCalls.SUMMARY_TIME.toMillis());
        double calls = part * Route.sum(working).calls();
        return calls >= MIN_SUCCESSES && Route.sum(others).failures() <= USUAL_FAILURES * calls
                ? working
                : List.of();
    }

    private static List<Report> troubledOf(List<Route> routes) {
        return routes.stream().flatMap(it -> it.troubled().stream()).toList();
    }

    /** Returns the outages that have spread furthest first, and otherwise the newest. */
    List<Problem> problems() {
        List<Outage> all = new ArrayList<>();
        List<Route> ofOneCaller = new ArrayList<>();
        for (List<Route> routes :
                byName(troubled.stream().filter(origins::containsKey), Route::service).values()) {
            if (routes.size() == 1 && routes.get(0).isFailing() && isOwnFault(routes.get(0))) {
                ofOneCaller.addAll(routes);
            } else {
                all.add(describe(routes, false));
            }
        }
        byName(ofOneCaller.stream(), Route::caller)
                .values()
                .forEach(it -> all.add(describe(it, true)));
        return all.stream()
                .sorted(
                        Comparator.comparing((Outage it) -> it.beganMillis >= OLD_MILLIS)
                                .thenComparingInt(it -> -it.spread)
                                .thenComparingLong(Outage::rankedAge))
                .map(Outage::problem)
                .toList();
    }

    /** Describes the origins that share their service, or else their caller. */
    private Outage describe(List<Route> direct, boolean isOfCaller) {
        List<Report> reports = troubledOf(direct);
        List<String> services = direct.stream().map(Route::service).distinct().toList();
        List<Report> others = services.stream().flatMap(it -> succeeding(it).stream()).toList();
        List<String> callers = direct.stream().map(Route::caller).distinct().toList();
        List<String> further =
                direct.stream()
                        .flatMap(it -> origins.getOrDefault(it, List.of()).stream())
                        .filter(Route::isFailing)
                        .map(Route::caller)
                        .filter(it -> !callers.contains(it) && !services.contains(it))
                        .distinct()
                        .toList();
        boolean isFailing = direct.stream().anyMatch(Route::isFailing);
        boolean isIdle = Route.sum(reports).idleMillis() >= IDLE_MILLIS;
        String who = names(reports.stream().map(it -> nameAmong(it, others)));
        String which =
                (others.isEmpty() ? "" : "from " + who + " ") + "to " + names(services.stream());
        String summary =
                !isFailing
                        ? "Calls " + which + " are slow."
                        : isIdle
                                ? "The latest calls " + which + " failed."
                                : "Calls " + which + " fail.";
        List<String> detail = new ArrayList<>(List.of(evidence(who, reports, others)));
        if (isIdle && isFailing) {
            detail.add("No call has followed, as with an open circuit breaker.");
        } else if (isOfCaller) {
            detail.add("Look at " + who + ", and at the endpoints that it calls.");
        }
        if (!further.isEmpty()) {
            detail.add(
                    "Further up, calls from "
                            + names(further.stream())
                            + " fail"
                            + (isFailing ? " too." : "."));
        }
        String subject = isOfCaller ? subjectOf(reports, others) : services.get(0);
        List<String> alsoFailing = isOfCaller ? List.of() : failingCalleesOf(subject);
        if (!alsoFailing.isEmpty()) {
            detail.add(
                    "Calls from " + subject + " to " + names(alsoFailing.stream()) + " fail too.");
        }
        Onset onset = Onset.of(reports);
        List<String> affected = Stream.concat(callers.stream(), further.stream()).toList();
        ProblemKind kind = isOfCaller ? CALLER_FAILS : isFailing ? CALLS_FAIL : CALLS_SLOW;
        return new Outage(
                new Problem(
                        kind,
                        subject,
                        true,
                        summary,
                        String.join(" ", detail),
                        onset.time(now),
                        services,
                        affected),
                onset.beganMillis(),
                further.size());
    }

    /** Says how the calls go wrong, and whose calls succeed meanwhile. */
    private static String evidence(String who, List<Report> reports, List<Report> others) {
        String symptoms =
                reports.stream()
                        .map(it -> it.streak().symptom())
                        .distinct()
                        .sorted()
                        .map(Symptom::text)
                        .collect(Collectors.joining(" or "));
        return others.isEmpty()
                ? "This affects " + who + ", whose calls " + symptoms + "."
                : "These calls "
                        + symptoms
                        + ", but calls from "
                        + names(others.stream().map(it -> nameAmong(it, reports)))
                        + " succeed.";
    }

    /** Names the member instead of its application if that also has a member on the other side. */
    private static String nameAmong(Report report, List<Report> otherSide) {
        return otherSide.stream()
                        .anyMatch(
                                it ->
                                        it.application().equalsIgnoreCase(report.application())
                                                && !it.member().equals(report.member()))
                ? report.member().name()
                : report.application();
    }

    private static String subjectOf(List<Report> reports, List<Report> others) {
        List<String> names = reports.stream().map(it -> nameAmong(it, others)).distinct().toList();
        return names.size() == 1 ? names.get(0) : reports.get(0).application();
    }

    private List<String> failingCalleesOf(String application) {
        return troubled.stream()
                .filter(it -> it.isFailing() && it.caller().equalsIgnoreCase(application))
                .map(Route::service)
                .toList();
    }
}
