package io.gossipdiscovery.system;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.system.Incident.Kind;
import io.gossipdiscovery.system.Pod.Attempt;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One generated incident, watched on the page of a pod that it does not break. The run begins with
 * a clean rolling update, and ends some minutes after the repair.
 */
final class IncidentRun {
    private static final Duration SECOND = Duration.ofSeconds(1);

    /** After this time, the first entry should name what is broken. */
    private static final Duration TIME_TO_NAME = Duration.ofSeconds(30);

    /** After this time, the page must say that all calls of a busy caller fail. */
    static final Duration TIME_TO_TELL = Duration.ofSeconds(15);

    /** A circuit breaker may stay open for a minute, and its failures are remembered for two. */
    private static final Duration ALL_CLEAR = Duration.ofSeconds(240);

    private final World world;
    private final Shop shop;
    private final Statements statements;
    private final Application broken;
    private final OpenPage page;

    /** Since when all calls of a busy caller to a service have failed. */
    private final Map<List<String>, Duration> failingSince = new HashMap<>();

    private final Set<List<String>> told = new HashSet<>();
    private final Set<List<String>> hidden = new HashSet<>();
    private final List<Duration> delays = new ArrayList<>();

    /**
     * How well the page has done. A false statement is no result, but a failure of the run.
     *
     * @param polls how often the page was read while the fault had made most calls of some caller
     *     fail, and had lasted long enough to be named
     * @param misses how often its first entry then did not name the broken application
     * @param firstMiss what it said instead
     * @param delays for each busy caller whose calls all failed, the time until the page said so
     * @param isHidden whether a circuit breaker has hidden the failures of such a caller
     * @param hasChanceAlarm whether a series of the usual failures has caused an alarm
     */
    record Result(
            int polls,
            int misses,
            String firstMiss,
            List<Duration> delays,
            boolean isHidden,
            boolean hasChanceAlarm) {}

    IncidentRun(long seed) {
        world = new World(seed, Path.of(""));
        shop = new Shop(world);
        statements = new Statements(shop);
        List<Application> essential =
                shop.applications.stream().filter(it -> !it.name.equals(Shop.OPTIONAL)).toList();
        broken = world.pick(essential);
        Application watching = world.pick(essential.stream().filter(it -> it != broken).toList());
        page = new OpenPage(shop, new Pod(shop, watching));
    }

    Result run() {
        world.cluster.runFor(Duration.ofSeconds(45));
        Application updated =
                world.pick(
                        shop.applications.stream()
                                .filter(it -> it != page.pod.application)
                                .toList());
        watch(shop.rollOut(updated).plusSeconds(10), this::requireNoAlarm);
        shop.usualFailures = world.pick(List.of(0.0, 0.0, 0.001, 0.005));
        world.tell("the share of the requests that fail anyway is " + shop.usualFailures);
        shop.find(Shop.OPTIONAL)
                .ifPresent(
                        it -> {
                            shop.start(Kind.ERRORS, it, List.of());
                            watch(
                                    world.between(Duration.ofMinutes(1), Duration.ofMinutes(3)),
                                    () -> {});
                        });
        Incident fault = breakSomething();
        List<Problem> firstEntries = new ArrayList<>();
        watch(TIME_TO_NAME, () -> {});
        watch(
                world.between(Duration.ofSeconds(10), Duration.ofSeconds(100)),
                () -> {
                    if (failsMostCalls(fault) && !page.problems.isEmpty()) {
                        firstEntries.add(page.problems.get(0));
                    } else if (failsMostCalls(fault)) {
                        firstEntries.add(
                                new Problem(
                                        ProblemKind.CALLS_UNKNOWN, "", false, "All is well.", ""));
                    }
                });
        shop.repair(fault);
        shop.usualFailures = 0;
        watch(ALL_CLEAR, () -> {});
        if (shop.find(Shop.OPTIONAL).isEmpty()) {
            requireNoAlarm();
        }
        List<Problem> misses = firstEntries.stream().filter(it -> !names(it, fault)).toList();
        return new Result(
                firstEntries.size(),
                misses.size(),
                misses.isEmpty() ? "" : fault + ": " + misses.get(0).text(),
                delays,
                !hidden.isEmpty(),
                statements.hasChanceAlarm);
    }

    private Incident breakSomething() {
        Kind kind = world.pick(List.of(Kind.values()));
        List<Pod> ready = broken.ready();
        boolean isOnePod = ready.size() > 1 && world.random.nextInt(4) == 0;
        Incident fault =
                shop.start(kind, broken, isOnePod ? List.of(world.pick(ready)) : List.of());

        // People restart things during an outage, which must not change its time or its cause.
        Application restarted = world.pick(shop.applications);
        boolean canRestart =
                restarted != page.pod.application
                        && (restarted != broken || !isOnePod && kind.compareTo(Kind.UNHEALTHY) < 0);
        if (canRestart
                && kind != Kind.GOSSIP_BLOCKED
                && shop.site.hasRoom(6)
                && world.random.nextInt(4) == 0) {
            world.in(
                    world.between(Duration.ofSeconds(10), Duration.ofSeconds(30)),
                    () -> shop.rollOut(restarted));
        }
        return fault;
    }

    private void watch(Duration duration, Runnable check) {
        for (long left = duration.toSeconds(); left > 0; left--) {
            world.cluster.runFor(SECOND);
            List<String> before = page.problems.stream().map(Problem::text).toList();
            if (page.poll()) {
                List<String> texts = page.problems.stream().map(Problem::text).toList();
                if (!texts.equals(before)) {
                    world.tell("the page says " + texts);
                }
                for (Problem it : page.problems) {
                    statements
                            .refute(it, page)
                            .filter(any -> !isAboutStoppingPod(it))
                            .ifPresent(
                                    why -> {
                                        throw world.violation(
                                                "False, because %s: %s".formatted(why, it));
                                    });
                }
            }
            checkBusyCallers();
            check.run();
        }
    }

    /** A pod that is stopping may really miss the question about its calls. */
    private boolean isAboutStoppingPod(Problem problem) {
        return problem.kind() == ProblemKind.CALLS_UNKNOWN
                && shop.find(problem.subject()).stream()
                        .flatMap(it -> it.pods.stream())
                        .anyMatch(it -> it.program.isStopping);
    }

    private void requireNoAlarm() {
        if (page.problems.stream().anyMatch(Problem::affectsCalls)) {
            throw world.violation("An alarm, although nothing is broken: " + page.problems);
        }
    }

    /**
     * Returns the calls of an application's pods that the page can ask, and that have ended in the
     * given past.
     */
    private List<Attempt> calls(Application caller, Application service, Duration past) {
        return caller.pods.stream()
                .filter(it -> it.process.isRunning() && page.canAsk(it))
                .flatMap(
                        it ->
                                Statements.attemptsSince(it, service.name, world.now().minus(past))
                                        .stream())
                .toList();
    }

    private boolean failsMostCalls(Incident fault) {
        for (Application caller : shop.applications) {
            for (Application service : shop.applications) {
                List<Attempt> recent = calls(caller, service, TIME_TO_NAME);
                long failed = recent.stream().filter(it -> it.failure() == fault).count();
                if (failed >= 3 && 2 * failed > recent.size()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The only caller of a service cannot be told from it, so the entry must name them both. */
    private static boolean names(Problem first, Incident fault) {
        String name = fault.broken.name;
        boolean isSubject = first.subject().equals(name) || first.subject().startsWith(name + "-");
        if (fault.kind.isOfCaller()) {
            return isSubject
                    || first.kind() != ProblemKind.CALLER_FAILS
                            && !first.affected().isEmpty()
                            && first.affected().get(0).equals(name);
        }
        return first.kind() == ProblemKind.CALLER_FAILS
                ? first.services().contains(name)
                : isSubject;
    }

    /**
     * Returns whether the last calls that a circuit breaker let through have succeeded. They were
     * running when it opened, so the load balancer has no sign that anything is wrong.
     */
    private boolean isHiddenByBreaker(Application caller, Application service) {
        return calls(caller, service, Duration.ofMinutes(2)).stream()
                .filter(it -> !it.isRejected())
                .max(Comparator.comparing(Attempt::end))
                .filter(it -> it.failure() == null)
                .isPresent();
    }

    /**
     * Measures how soon the page tells of a caller that makes two calls a second, which all fail.
     */
    private void checkBusyCallers() {
        for (Application caller : shop.applications) {
            for (Application service : shop.applications) {
                List<String> route = List.of(caller.name, service.name);
                List<Attempt> recent = calls(caller, service, Duration.ofSeconds(2));
                if (recent.size() < 4 || recent.stream().anyMatch(it -> it.failure() == null)) {
                    failingSince.remove(route);
                    continue;
                }
                Duration since =
                        failingSince.computeIfAbsent(
                                route,
                                any ->
                                        recent.stream()
                                                .map(Attempt::end)
                                                .min(Comparator.naturalOrder())
                                                .orElseThrow());
                if (page.problems.stream()
                        .anyMatch(
                                it ->
                                        it.affectsCalls()
                                                && (it.affected().contains(caller.name)
                                                        || it.text()
                                                                .contains(
                                                                        "Calls from "
                                                                                + caller.name
                                                                                + " to ")))) {
                    if (told.add(route)) {
                        delays.add(world.since(since));
                    }
                } else if (world.since(since).compareTo(TIME_TO_TELL) > 0
                        && isHiddenByBreaker(caller, service)) {
                    hidden.add(route);
                } else if (world.since(since).compareTo(TIME_TO_TELL) > 0) {
                    throw world.violation(
                            "All calls from %s to %s fail, but the page says %s"
                                    .formatted(caller, service, page.problems));
                }
            }
        }
    }
}
