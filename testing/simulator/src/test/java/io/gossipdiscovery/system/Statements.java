package io.gossipdiscovery.system;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.system.Incident.Kind;
import io.gossipdiscovery.system.Pod.Attempt;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Compares each entry of a diagnosis with what the generator has broken. */
final class Statements {
    /** The time for which a fact may outlast its end: the survey's cache, and one poll. */
    private static final Duration CACHE = Duration.ofSeconds(6);

    /** The time in which gossip finds a silent member, or finds it again. */
    private static final Duration GOSSIP = Duration.ofSeconds(45);

    private final Shop shop;
    private final World world;

    /** The entries whose bad requests have been found, because that search is expensive. */
    private final Set<List<?>> confirmed = new HashSet<>();

    Statements(Shop shop) {
        this.shop = shop;
        world = shop.world;
    }

    /**
     * Returns what is false about an entry, or empty if it is true. {@link StatedFigures} checks
     * the shares of calls.
     */
    Optional<String> refute(Problem problem) {
        if (!isStatistical(problem) && shop.incidents.stream().noneMatch(it -> explains(it, problem))) {
            return Optional.of("no fault explains it");
        }
        return problem.affected().stream()
                .filter(it -> !hasHadBadCalls(application(it)))
                .findFirst()
                .map(it -> "the fault does not affect " + it);
    }

    /**
     * Returns whether an entry has no time, or one within a minute of a fault that it may be about.
     */
    boolean hasRightTime(Problem problem) {
        Instant since = problem.since();
        return since == null
                || isAboutBatch(problem)
                || shop.incidents.stream()
                        .filter(it -> !it.broken.name.equals(Shop.OPTIONAL)
                                || problem.services().contains(Shop.OPTIONAL))
                        .anyMatch(it -> Math.abs(since.toEpochMilli() - it.began.toMillis()) <= 60_000);
    }

    /**
     * A warning about an unusual batch is true.
     */
    boolean isAboutBatch(Problem it) {
        return it.kind() == ProblemKind.CALLS_SLOW && it.subject().equals(Shop.REPORTS) && !it.affectsCalls();
    }

    /**
     * A caller forgets its calls when it restarts. If they are as slow as before the fault, they may still seem slow
     * beside the earlier calls of others, as with the seeds 717 and 924.
     */
    boolean isAboutRestartedCaller(Problem it, Incident fault) {
        return it.kind() == ProblemKind.CALLS_SLOW
                && !it.affectsCalls()
                && it.affected().stream().anyMatch(caller -> isAsSlowAfterARestart(application(caller), it, fault));
    }

    private boolean isAsSlowAfterARestart(Application caller, Problem it, Incident fault) {
        double before = slowShare(caller, it.service(), Duration.ZERO, fault.began);
        double lately = slowShare(caller, it.service(), world.now().minusSeconds(30), world.now());
        return !caller.ready().isEmpty()
                && caller.ready().stream().allMatch(pod -> pod.startedAt.compareTo(fault.began) > 0)
                && before > 0.05
                && lately > before / 2
                && lately < before * 2;
    }

    private static double slowShare(Application caller, String service, Duration from, Duration to) {
        return caller.pods.stream()
                .flatMap(pod -> attemptsSince(pod, service, from).stream())
                .filter(it -> it.failure() == null && it.end().compareTo(to) < 0)
                .mapToInt(it -> it.duration().toMillis() >= 250 ? 1 : 0)
                .average()
                .orElse(0);
    }

    /** The usual failures can cause these entries by chance, so they have a {@link Budget}. */
    boolean isStatistical(Problem problem) {
        return problem.kind().isAboutCalls()
                || problem.kind() == ProblemKind.INSTANCES_AVOIDED
                        && problem.detail().contains("than");
    }

    private boolean explains(Incident fault, Problem problem) {
        boolean isOfSubject = problem.services().contains(fault.broken.name);
        boolean isRecent = fault.wasActive(GOSSIP, world.now());
        boolean isSilent = fault.kind == Kind.GOSSIP_BLOCKED || fault.kind == Kind.MACHINES_LOST;
        return switch (problem.kind()) {
            case NO_INSTANCE ->
                isOfSubject
                        && isRecent
                        && fault.pods.isEmpty()
                        && (fault.kind.endsPods() || fault.kind == Kind.UNHEALTHY);
            case LAST_RESORT -> isOfSubject && isRecent && fault.pods.isEmpty() && (isSilent || fault.kind.endsPods());
            case INSTANCES_LOST -> isOfSubject && isLost(fault, problem);
            case INSTANCES_AVOIDED, FALLBACK ->
                hasDisturbed(fault, problem.services().get(0));
            case CALLS_UNKNOWN -> isRecent && (isSilent || fault.kind.endsPods());
            case NODE_IMPAIRED, VIEWS_DIFFER, UDP_BLOCKED, TCP_BLOCKED -> isRecent && isSilent;
            default -> false;
        };
    }

    private boolean isLost(Incident fault, Problem problem) {
        boolean isHit =
                fault.pods.isEmpty() || problem.subject().equals(fault.broken.name) || names(problem, fault.pods);
        return isHit
                && switch (fault.kind) {
                    case KILLED -> true;
                    case MACHINES_LOST -> !problem.text().contains("crashed");
                    case GOSSIP_BLOCKED -> !problem.text().contains("crashed") && fault.wasActive(GOSSIP, world.now());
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

    static List<Attempt> attemptsSince(Pod pod, String service, Duration time) {
        List<Attempt> all = pod.attempts.getOrDefault(service, List.of());
        int first = all.size();
        while (first > 0 && all.get(first - 1).end().compareTo(time) >= 0) {
            first--;
        }
        return all.subList(first, all.size());
    }

    private static boolean hasHadBadCalls(Application application) {
        return application.pods.stream()
                .flatMap(pod -> pod.attempts.entrySet().stream()
                        .flatMap(it -> Stream.concat(it.getValue().stream(), pod.running(it.getKey()).stream())))
                .anyMatch(it -> it.failure() != null
                        || it.isClientError()
                        || it.duration().toMillis() >= 250);
    }

    /** The usual errors and 404s do not count, because every service has them. */
    private static boolean isBad(Attempt it) {
        return it.failure() != null && it.failure() != Incident.NONE
                || it.duration().toMillis() >= 250;
    }

    /** Returns whether requests to the service of an entry, or the calls of a named caller, have really been bad. */
    boolean hasBadRequests(Problem entry) {
        List<?> key = List.of(entry.kind(), entry.service());
        return confirmed.contains(key) || findsBadRequests(entry) && confirmed.add(key);
    }

    private boolean findsBadRequests(Problem entry) {
        Application listed = application(entry.service());
        if (entry.kind() == ProblemKind.CALLER_FAILS) {
            return hasHadBadCalls(listed);
        }
        return listed.pods.stream()
                        .anyMatch(pod -> pod.serving.stream()
                                        .anyMatch(it -> world.since(it).toMillis() >= 250)
                                || pod.served.stream().anyMatch(Statements::isBad))
                || shop.pods.values().stream()
                        .filter(pod -> pod.attempts.containsKey(listed.name))
                        .flatMap(pod -> Stream.concat(
                                pod.attempts.get(listed.name).stream(), pod.running(listed.name).stream()))
                        .anyMatch(Statements::isBad);
    }

    /**
     * Returns whether a fault has made calls to a service fail or wait, or has hidden the service.
     */
    private boolean hasDisturbed(Incident fault, String service) {
        return fault.broken.name.equals(service)
                || shop.pods.values().stream()
                        .flatMap(it -> attemptsSince(it, service, fault.began).stream())
                        .anyMatch(it -> it.failure() == fault
                                || it.end().minus(it.start()).toSeconds() >= 1);
    }
}
