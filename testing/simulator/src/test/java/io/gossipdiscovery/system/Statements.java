package io.gossipdiscovery.system;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.system.Incident.Kind;
import io.gossipdiscovery.system.Pod.Attempt;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares each entry of a diagnosis with what the generator has broken, and with the calls that
 * the applications have really made.
 */
final class Statements {
    /** The time for which a fact may outlast its end: the survey's cache, and one poll. */
    private static final Duration CACHE = Duration.ofSeconds(6);

    /** The time that a caller needs to see a recovery, in addition to the cache. */
    private static final Duration RECOVERY = CACHE.plusSeconds(6);

    /** The time in which gossip finds a silent member, or finds it again. */
    private static final Duration GOSSIP = Duration.ofSeconds(45);

    /** A time is shown in minutes, and is known only from the calls around the fault. */
    private static final Duration LATEST_TIME = Duration.ofSeconds(60);

    /** A call that has started this long before a fault may still run into it. */
    private static final Duration EARLIEST_TIME = Duration.ofSeconds(10);

    /** Whether an entry has been true only because of the usual failures. */
    boolean hasChanceAlarm;

    private final Shop shop;
    private final World world;

    Statements(Shop shop) {
        this.shop = shop;
        world = shop.world;
    }

    /** Returns what is false about an entry of a page, or empty if it is true. */
    Optional<String> refute(Problem problem, OpenPage page) {
        List<Incident> causes = causesOf(problem);
        if (causes.isEmpty()) {
            return Optional.of("no fault explains it");
        }
        hasChanceAlarm |= causes.equals(List.of(Incident.NONE));
        Instant since = problem.since();
        if (since != null) {
            Duration time = world.now().minus(Duration.between(since, page.pod.process.now()));
            // A second fault does not change since when a service has been broken.
            Stream<Incident> lasting =
                    shop.incidents.stream()
                            .filter(
                                    it ->
                                            it.ended == null
                                                    && it.broken.name.equals(problem.subject()));
            if (Stream.concat(causes.stream(), lasting).noneMatch(it -> isTimeOf(it, time))) {
                return Optional.of("its time is " + time.toSeconds() + " s");
            }
        }
        return problem.affected().stream()
                .filter(
                        it ->
                                !(problem.kind() == ProblemKind.CALLS_SLOW
                                        && problem.affected().indexOf(it) == 0))
                .filter(it -> !isAffected(application(it), causes))
                .findFirst()
                .map(it -> "the fault does not affect " + it);
    }

    /** A fault of one pod fails only some calls, and may come to fail most of them at any time. */
    private static boolean isTimeOf(Incident fault, Duration time) {
        boolean isSoon = time.compareTo(fault.began.plus(LATEST_TIME)) <= 0;
        return fault == Incident.NONE
                || time.compareTo(fault.began.minus(EARLIEST_TIME)) >= 0
                        && (isSoon || !fault.pods.isEmpty());
    }

    /** Returns the faults that make an entry true. */
    private List<Incident> causesOf(Problem problem) {
        // The usual failures make an entry true as well, if they have really come in a series.
        Stream<Incident> chance =
                Stream.of(Incident.NONE)
                        .filter(
                                any ->
                                        problem.kind() == ProblemKind.CALLS_FAIL
                                                || problem.kind() == ProblemKind.CALLER_FAILS);
        return Stream.concat(shop.incidents.stream(), chance)
                .filter(it -> explains(it, problem))
                .toList();
    }

    private boolean explains(Incident fault, Problem problem) {
        boolean isOfSubject = problem.services().contains(fault.broken.name);
        boolean isRecent = fault.wasActive(GOSSIP, world.now());
        boolean isSilent = fault.kind == Kind.GOSSIP_BLOCKED || fault.kind == Kind.MACHINES_LOST;
        return switch (problem.kind()) {
            case CALLS_FAIL ->
                    shop.pods.values().stream().anyMatch(it -> fails(it, problem.subject(), fault));
            case CALLER_FAILS ->
                    problem.services().stream()
                            .allMatch(it -> failsOnlyFor(problem.subject(), it, fault));
            case CALLS_SLOW ->
                    fault == shop.causeOfDelays()
                            && isRecent
                            && (fault.kind == Kind.SLOW || fault.kind == Kind.HANGS || isSilent);
            case NO_INSTANCE ->
                    isOfSubject
                            && isRecent
                            && fault.pods.isEmpty()
                            && (fault.kind.endsPods() || fault.kind == Kind.UNHEALTHY);
            case LAST_RESORT ->
                    isOfSubject
                            && isRecent
                            && fault.pods.isEmpty()
                            && (isSilent || fault.kind.endsPods());
            case INSTANCES_LOST -> isOfSubject && isLost(fault, problem);
            case INSTANCES_AVOIDED, FALLBACK -> hasDisturbed(fault, problem.services().get(0));
            case CALLS_UNKNOWN -> isRecent && (isSilent || fault.kind.endsPods());
            case NODE_IMPAIRED, VIEWS_DIFFER, UDP_BLOCKED, TCP_BLOCKED -> isRecent && isSilent;
            default -> false;
        };
    }

    private boolean isLost(Incident fault, Problem problem) {
        boolean isHit =
                fault.pods.isEmpty()
                        || problem.subject().equals(fault.broken.name)
                        || names(problem, fault.pods);
        return isHit
                && switch (fault.kind) {
                    case KILLED -> true;
                    case MACHINES_LOST -> !problem.text().contains("crashed");
                    case GOSSIP_BLOCKED ->
                            !problem.text().contains("crashed")
                                    && fault.wasActive(GOSSIP, world.now());
                    case UNHEALTHY -> fault.wasActive(CACHE, world.now());
                    default -> false;
                };
    }

    private static boolean names(Problem problem, List<Pod> pods) {
        return pods.stream().anyMatch(it -> it.toString().equals(problem.subject()));
    }

    private Application application(String name) {
        return shop.find(name).orElseThrow();
    }

    /**
     * Returns whether a fault has made a pod's calls to a service fail until a moment ago, or in
     * one of the last two that it has started before.
     */
    private boolean fails(Pod pod, String service, Incident fault) {
        List<Attempt> all = pod.attempts.getOrDefault(service, List.of());
        Duration recently = world.now().minus(RECOVERY);
        if (fault == Incident.NONE) {
            return hasSeries(List.of(pod), service) || hasSeries(pod.application.pods, service);
        }
        List<Attempt> recent = attemptsSince(pod, service, recently);
        List<Attempt> earlier = lastTwoStarted(all.subList(0, all.size() - recent.size()));
        return Stream.concat(recent.stream(), earlier.stream())
                .anyMatch(it -> it.failure() == fault);
    }

    /**
     * Returns the two attempts that have started last, from a list that is ordered by their end.
     */
    private static List<Attempt> lastTwoStarted(List<Attempt> attempts) {
        List<Attempt> last = List.of();
        for (int i = attempts.size() - 1; i >= 0; i--) {
            Attempt attempt = attempts.get(i);
            if (last.size() == 2 && attempt.end().compareTo(last.get(1).start()) < 0) {
                break; // all remaining attempts had ended before these two started
            }
            last =
                    Stream.concat(Stream.of(attempt), last.stream())
                            .sorted(Comparator.comparing(Attempt::start).reversed())
                            .limit(2)
                            .toList();
        }
        return last;
    }

    /**
     * Returns whether three of six calls in a row have lately failed, the last of them for no
     * particular reason.
     */
    private boolean hasSeries(List<Pod> callers, String service) {
        List<Incident> failures =
                callers.stream()
                        .flatMap(
                                it ->
                                        attemptsSince(it, service, world.now().minusMinutes(5))
                                                .stream())
                        .sorted(Comparator.comparing(Attempt::end))
                        .map(Attempt::failure)
                        .toList();
        return IntStream.range(0, failures.size())
                .filter(last -> failures.get(last) == Incident.NONE)
                .mapToObj(last -> failures.subList(Math.max(0, last - 5), last + 1))
                .anyMatch(six -> six.size() - Collections.frequency(six, null) >= 3);
    }

    /** A caller may be named only if the calls of another pod to the service really work. */
    private boolean failsOnlyFor(String subject, String service, Incident fault) {
        List<Pod> named =
                shop.pods.values().stream()
                        .filter(
                                it ->
                                        it.application.name.equals(subject)
                                                || it.toString().equals(subject))
                        .toList();
        return named.stream().anyMatch(it -> fails(it, service, fault))
                && shop.pods.values().stream().anyMatch(it -> succeeds(it, service));
    }

    /**
     * Returns whether nearly all recent calls of a pod to a service have succeeded, apart from
     * those that a fault failed before its repair.
     */
    private boolean succeeds(Pod pod, String service) {
        List<Attempt> recent =
                attemptsSince(pod, service, world.now().minusSeconds(30).minus(CACHE));
        return !recent.isEmpty()
                && 4
                                * recent.stream()
                                        .filter(it -> it.failure() != null && !it.isRejected())
                                        .filter(it -> it.failure().ended == null)
                                        .count()
                        <= recent.size();
    }

    static List<Attempt> attemptsSince(Pod pod, String service, Duration time) {
        List<Attempt> all = pod.attempts.getOrDefault(service, List.of());
        int first = all.size();
        while (first > 0 && all.get(first - 1).end().compareTo(time) >= 0) {
            first--;
        }
        return all.subList(first, all.size());
    }

    private boolean isAffected(Application application, List<Incident> causes) {
        return application.pods.stream()
                .anyMatch(
                        pod ->
                                pod.attempts.keySet().stream()
                                        .anyMatch(
                                                service ->
                                                        causes.stream()
                                                                .anyMatch(
                                                                        it ->
                                                                                fails(
                                                                                                pod,
                                                                                                service,
                                                                                                it)
                                                                                        || isDelayed(
                                                                                                pod,
                                                                                                service,
                                                                                                it))));
    }

    private boolean isDelayed(Pod pod, String service, Incident fault) {
        return (fault.kind == Kind.SLOW || fault.kind == Kind.HANGS)
                && fault.wasActive(GOSSIP, world.now());
    }

    /**
     * Returns whether a fault has made calls to a service fail or wait, or has hidden the service.
     */
    private boolean hasDisturbed(Incident fault, String service) {
        return fault.broken.name.equals(service)
                || shop.pods.values().stream()
                        .flatMap(it -> attemptsSince(it, service, fault.began).stream())
                        .anyMatch(
                                it ->
                                        it.failure() == fault
                                                || it.end().minus(it.start()).toSeconds() >= 1);
    }
}
