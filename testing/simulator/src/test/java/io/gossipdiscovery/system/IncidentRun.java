package io.gossipdiscovery.system;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.report.diagnosis.Diagnosis;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.system.Incident.Kind;
import io.gossipdiscovery.system.Pod.Attempt;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One generated incident, watched on the page of a pod that it does not break. The run begins with
 * a healthy time with a rolling update, and ends when the page is calm again after the repair.
 */
final class IncidentRun {
    private static final Duration SECOND = Duration.ofSeconds(1);

    /** After this time, an entry should name what is broken. */
    private static final Duration TIME_TO_NAME = Duration.ofSeconds(60);

    /** After this time, the page must say that all calls of a busy caller fail. */
    private static final Duration TIME_TO_TELL = Duration.ofSeconds(15);

    /** A circuit breaker may stay open for a minute, and its failures are remembered for two. */
    private static final Duration ALL_CLEAR = Duration.ofSeconds(240);

    private final World world;
    private final Shop shop;
    private final Statements statements;
    private final Application broken;
    private final OpenPage page;

    /** Since when all calls of a busy caller to a service have failed. */
    private final Map<List<String>, Duration> failingSince = new HashMap<>();

    private final Map<Sabotage, Score> scores;
    private final Map<Sabotage, String> wrongFigures = new EnumMap<>(Sabotage.class);
    private final Map<Sabotage, String> wrongTimes = new EnumMap<>(Sabotage.class);
    private int surveys;

    /** Creates a run that adds to the score of each version of the diagnosis. */
    IncidentRun(long seed, Map<Sabotage, Score> scores) {
        this.scores = scores;
        world = new World(seed);
        shop = new Shop(world);
        statements = new Statements(shop);
        List<Application> essential = shop.applications.stream()
                .filter(it -> !List.of(Shop.OPTIONAL, Shop.REPORTS).contains(it.name))
                .toList();
        broken = world.pick(essential);
        Application watching =
                world.pick(essential.stream().filter(it -> it != broken).toList());
        page = new OpenPage(shop, new Pod(shop, watching), this::checkFigures);
    }

    void run() {
        world.cluster.runFor(Duration.ofSeconds(45));
        shop.rollOut(world.pick(shop.applications.stream()
                .filter(it -> it != page.pod.application)
                .toList()));
        watch(world.between(Duration.ofSeconds(120), Duration.ofSeconds(150)), () -> {
            requireNone(it -> it.affectsCalls() && !it.kind().isAboutCalls());
            score(
                    Budget.FALSE_ALARM,
                    all -> all.stream().filter(statements::isStatistical).allMatch(statements::isAboutBatch));
        });
        shop.find(Shop.OPTIONAL).ifPresent(it -> {
            shop.start(Kind.ERRORS, it, List.of());
            watch(world.between(Duration.ofMinutes(1), Duration.ofMinutes(3)), () -> {});
        });

        Incident fault = breakSomething();
        watchFirstMinute(fault);
        watch(world.between(Duration.ofSeconds(10), Duration.ofSeconds(100)), this::checkTimes);

        shop.repair(fault);
        shop.usualFailures = 0;
        Predicate<Problem> isAlarm = it -> (it.affectsCalls() || it.kind().isAboutCalls())
                && !List.of(Shop.OPTIONAL, Shop.REPORTS).contains(it.subject())
                && !statements.isAboutRestartedCaller(it, fault);
        do {
            watch(Duration.ofSeconds(30), this::checkThatNoHealthyServiceIsListed);
        } while (page.problems.stream().anyMatch(isAlarm) && fault.wasActive(ALL_CLEAR.minus(SECOND), world.now()));
        requireNone(isAlarm);
        scores.forEach((version, score) -> {
            score.add(Budget.WRONG_FIGURE, wrongFigures.get(version));
            score.add(Budget.WRONG_TIME, wrongTimes.get(version));
        });
    }

    private void watchFirstMinute(Incident fault) {
        // The requests of an edge service count too.
        long calls = broken.pods.stream()
                .flatMap(it -> it.served.stream())
                .filter(it -> world.since(it.end()).compareTo(TIME_TO_NAME) <= 0)
                .count();
        Budget budget = fault.pods.isEmpty() && calls >= 2 * TIME_TO_NAME.toSeconds() ? budgetOf(fault.kind) : null;
        Map<Sabotage, Duration> delays = new EnumMap<>(Sabotage.class);
        watch(TIME_TO_NAME, () -> {
            checkTimes();
            checkThatNoHealthyServiceIsListed();
            scores.keySet().stream()
                    .filter(version -> version.apply(page.problems).stream()
                            .anyMatch(it -> it.kind().isAboutCalls() && isSubject(it)))
                    .forEach(it -> delays.putIfAbsent(it, world.since(fault.began)));
        });

        Predicate<List<Problem>> isListed = all -> all.stream().anyMatch(it -> names(it, fault));
        boolean isOnlyFault = shop.incidents.size() == 1;
        if (budget != null) {
            Duration limit = budget == Budget.TOTAL_FAULT ? TIME_TO_TELL : TIME_TO_NAME;
            scores.forEach((version, score) -> {
                Duration delay = delays.getOrDefault(version, Duration.ofHours(1));
                score.addDelay(budget, delay.toSeconds());
                score.add(budget, delay.compareTo(limit) <= 0 ? null : describe(delay + " " + texts(page.problems)));
            });
            if (isOnlyFault) {
                score(Budget.UNLISTED, isListed);
            }
        }
        if (failsMostCalls(fault)) {
            score(Budget.ANY_OUTAGE, isListed);
            if (isOnlyFault && fault.kind.isOfCaller() && !isSoleCaller(fault)) {
                score(Budget.BROKEN_CALLER, isListed);
            }
        }
    }

    private static @Nullable Budget budgetOf(Kind kind) {
        return switch (kind) {
            case ERRORS, HANGS -> Budget.TOTAL_FAULT;
            case SOME_ERRORS, UNAUTHORIZED, SLOW, SLOWER, RATE_LIMIT, SURGE, RECURRING, SLOW_QUERY ->
                Budget.PARTIAL_FAULT;
            default -> null;
        };
    }

    private void score(Budget budget, Predicate<List<Problem>> isRight) {
        scores.forEach((version, score) -> {
            List<Problem> shown = version.apply(page.problems);
            score.add(budget, isRight.test(shown) ? null : describe(texts(shown)));
        });
    }

    private static List<String> texts(List<Problem> problems) {
        return problems.stream().map(Problem::text).toList();
    }

    private String describe(Object shown) {
        return "seed %d at %d s, %s: %s".formatted(world.seed, world.now().toSeconds(), shop.incidents, shown);
    }

    private void checkThatNoHealthyServiceIsListed() {
        score(
                Budget.INNOCENT,
                all -> all.stream().filter(it -> it.kind().isAboutCalls()).allMatch(statements::hasBadRequests));
    }

    private void checkTimes() {
        for (Sabotage version : scores.keySet()) {
            version.apply(page.problems).stream()
                    .filter(it -> !statements.hasRightTime(it))
                    .forEach(it -> wrongTimes.computeIfAbsent(version, any -> describe(it.text())));
        }
    }

    /** Counting all calls again is expensive, so this checks every seventh survey. */
    private void checkFigures(Diagnosis surveyed, List<Pod> asked) {
        if (surveys++ % 7 != 0) {
            return;
        }
        StatedFigures figures = new StatedFigures(asked, world.now());
        surveyed.callGraph().services().stream()
                .filter(it -> !figures.areRight(it))
                .forEach(it -> wrongFigures.putIfAbsent(Sabotage.NONE, describe(it)));
        for (Sabotage version : List.of(Sabotage.NONE, Sabotage.INFLATES_COUNTS)) {
            version.apply(surveyed.problems()).stream()
                    .filter(it ->
                            !wrongFigures.containsKey(version) && it.kind().isAboutCalls() && !figures.areRight(it))
                    .findAny()
                    .ifPresent(it -> wrongFigures.put(version, describe(it.text())));
        }
    }

    private Incident breakSomething() {
        // The faults that have a budget of their own need more cases.
        boolean isAny = world.random.nextInt(3) > 0;
        Kind kind = world.pick(Stream.of(Kind.values())
                .filter(it -> isAny || it.isOfCaller() || budgetOf(it) != null)
                .toList());
        List<Pod> ready = broken.ready();
        boolean isOnePod = ready.size() > 1 && world.random.nextInt(4) == 0;
        Incident fault = shop.start(kind, broken, isOnePod ? List.of(world.pick(ready)) : List.of());

        // People restart things during an outage, which must not change its time or its cause.
        Application restarted = world.pick(shop.applications);
        boolean canRestart = restarted != page.pod.application
                && (restarted != broken || !isOnePod && kind.compareTo(Kind.UNHEALTHY) < 0);
        if (canRestart && kind != Kind.GOSSIP_BLOCKED && world.platform.hasRoom(6) && world.random.nextInt(4) == 0) {
            world.in(world.between(Duration.ofSeconds(10), Duration.ofSeconds(30)), () -> shop.rollOut(restarted));
        }
        return fault;
    }

    private void watch(Duration duration, Runnable check) {
        for (long left = duration.toSeconds(); left > 0; left--) {
            world.cluster.runFor(SECOND);
            List<String> before = page.problems.stream().map(Problem::summary).toList();
            if (page.poll()) {
                if (!page.problems.stream().map(Problem::summary).toList().equals(before)) {
                    world.tell("the page says " + texts(page.problems));
                }
                for (Problem it : page.problems) {
                    statements.refute(it).filter(any -> !isAboutStoppingPod(it)).ifPresent(why -> {
                        throw world.violation("False, because %s: %s".formatted(why, it));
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

    private void requireNone(Predicate<Problem> isAlarm) {
        if (page.problems.stream().anyMatch(isAlarm)) {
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
                .flatMap(it ->
                        Statements.attemptsSince(it, service.name, world.now().minus(past)).stream())
                .toList();
    }

    private boolean failsMostCalls(Incident fault) {
        for (Application caller : shop.applications) {
            for (Application service : shop.applications) {
                List<Attempt> recent = calls(caller, service, TIME_TO_NAME);
                long failed =
                        recent.stream().filter(it -> it.failure() == fault).count();
                if (failed >= 3 && 2 * failed > recent.size()) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isSubject(Problem problem) {
        return problem.subject().equals(broken.name) || problem.subject().startsWith(broken.name + "-");
    }

    /** The only caller of a service cannot be told from it, so the entry may name either. */
    private boolean names(Problem entry, Incident fault) {
        return isSubject(entry)
                || fault.kind.isOfCaller()
                        && isSoleCaller(fault)
                        && entry.affected().indexOf(broken.name) == 0;
    }

    /**
     * Returns whether no healthy pod has called a service since the calls of the broken ones to it
     * began to fail.
     */
    private boolean isSoleCaller(Incident fault) {
        BiPredicate<Pod, String> hasCalled =
                (pod, service) -> Statements.attemptsSince(pod, service, fault.began.plus(SECOND)).stream()
                        .anyMatch(it -> !it.isRejected());
        return shop.applications.stream()
                .map(it -> it.name)
                .filter(service -> broken.pods.stream().anyMatch(it -> hasCalled.test(it, service)))
                .noneMatch(service ->
                        shop.pods.values().stream().anyMatch(it -> !fault.breaks(it) && hasCalled.test(it, service)));
    }

    /** Checks that the page tells of a caller that makes two calls a second, which all fail. */
    private void checkBusyCallers() {
        for (Application caller : shop.applications) {
            for (Application service : shop.applications) {
                List<String> route = List.of(caller.name, service.name);
                List<Attempt> recent = calls(caller, service, Duration.ofSeconds(2));
                if (recent.size() < 4 || recent.stream().anyMatch(it -> it.failure() == null)) {
                    failingSince.remove(route);
                    continue;
                }
                Duration since = failingSince.computeIfAbsent(
                        route,
                        any -> recent.stream()
                                .map(Attempt::end)
                                .min(Comparator.naturalOrder())
                                .orElseThrow());
                if (world.since(since).compareTo(TIME_TO_TELL) > 0) {
                    score(
                            Budget.UNTOLD,
                            all -> all.stream().anyMatch(it -> it.affected().contains(caller.name)));
                }
            }
        }
    }
}
