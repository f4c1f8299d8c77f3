package io.gossipdiscovery.system;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.catalog.UnconfirmedInstances;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;
import io.gossipdiscovery.system.Faults.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Makes the calls, and checks the rules of guarantees.md once a second. */
final class Checks {
    /** After the last fault, the control takes a new list when this time has passed. */
    private static final Duration RECOVERY = Duration.ofSeconds(60);

    /** The time in which a killed instance, or a last resort whose port fails, loses its calls. */
    private static final Duration REMOVAL = Duration.ofSeconds(5);

    /** The time in which an instance whose machine has gone loses its calls to its siblings. */
    private static final Duration CRASH_REMOVAL = Duration.ofSeconds(30);

    /** Calls that fail for 30 s are reported. The rest is the resolution of the measurement. */
    private static final Duration FAILING = Duration.ofSeconds(35);

    /** The time after which the checks of the ports have undone an overload. */
    private static final Duration OVERLOAD = Duration.ofSeconds(5);

    /** The time after a fault from which nobody is told about it any more. */
    static final Duration ALL_CLEAR = Duration.ofMinutes(5);

    /** Half of the connections without a login after which MariaDB blocks a host. */
    private static final int HARMLESS_CHECKS = 50;

    private static final Set<ProblemKind> BLOCKED = Set.of(ProblemKind.UDP_BLOCKED, ProblemKind.TCP_BLOCKED);

    private static final Scope[] DISCOVERY = {Scope.GOSSIP, Scope.AGENT, Scope.DNS};

    private final World world;
    private final Platform platform;
    private final Faults faults;
    private final ReportedSelections reportedSelections = new ReportedSelections();
    private final Map<SimCaller, Map<String, Observed>> observed = new HashMap<>();

    private final Map<SimCaller, Duration> suspectedItselfAt = new HashMap<>();

    /** When the views were last equal, or there was a known reason why they were not. */
    private Duration explainedAt = Duration.ZERO;

    /** When a process was last killed. */
    Duration disturbedAt = ALL_CLEAR.negated();

    /** What one caller has seen of one service. */
    private static final class Observed {
        /** The control: the list that the caller had when the faults began. */
        List<Program> control = List.of();

        Duration succeededAt;

        /** When no instance last had more than twice the load that it has in the control. */
        Duration sharedAt;

        /** Since when each candidate has been one that nobody confirms. */
        Map<Program, Duration> unconfirmedSince = Map.of();

        /** For how many seconds with peers each unconfirmed instance has shown no sign of life. */
        Map<Program, Long> lifelessSeconds = new HashMap<>();

        List<Program> outOfService = List.of();

        Observed(Duration now) {
            succeededAt = now;
            sharedAt = now;
        }
    }

    Checks(World world, Faults faults) {
        this.world = world;
        platform = world.platform;
        this.faults = faults;
    }

    void run() {
        List<SimCaller> responding = new ArrayList<>();
        for (SimCaller caller : platform.callers) {
            if (caller.process.isServing() && !caller.process.joinStatus().isJoining()) {
                List<Problem> problems = caller.problems();
                caller.services().forEach(it -> call(caller, it, problems));
                checkReports(caller, problems);
                responding.add(caller);
            }
        }
        if (world.now().toSeconds() % 10 == 0) {
            responding.forEach(it -> ReportedCalls.check(world, it.process, responding));
        }
        checkHalfNetwork();
        List<String> called =
                platform.callers.stream().flatMap(it -> it.services().stream()).toList();
        for (NodeProcess process : platform.processes) {
            if (process.isRunning()) {
                reportedSelections.check(world, process, called);
            }
        }
    }

    /**
     * A node that calls nothing stays far below the number of connections that MariaDB tolerates.
     */
    void checkHarmlessChecks() {
        List<NodeProcess> calling =
                platform.callers.stream().map(it -> it.process).toList();
        for (NodeProcess process : platform.processes) {
            if (!calling.contains(process)
                    && process.acceptedChecks.values().stream().anyMatch(it -> it > HARMLESS_CHECKS)) {
                throw world.violation(
                        "%s calls nothing, but has connected to %s".formatted(process, process.acceptedChecks));
            }
        }
    }

    /** If only one protocol is blocked, the views converge or some node says why they do not. */
    private void checkHalfNetwork() {
        if (!faults.blocksOnlyOneProtocol()
                || world.cluster.converged()
                || platform.alive().stream()
                        .flatMap(it -> it.members().stream().limit(1))
                        .flatMap(it -> it.problems().stream())
                        .anyMatch(it -> BLOCKED.contains(it.kind()))) {
            explainedAt = world.now();
        } else if (hasPassed(RECOVERY, explainedAt)) {
            throw world.violation("Rule 2: the views differ, but no node reports a problem");
        }
    }

    /** Checks that no node has an instance any more whose machine was switched off. */
    void checkForgotten(List<Program> ended) {
        for (NodeProcess process : platform.alive()) {
            List<Program> listed = programsOf(process.catalog().all(Platform.ORDERS));
            if (!Collections.disjoint(listed, ended)) {
                throw world.violation("%s still lists %s".formatted(process, listed));
            }
        }
    }

    /** A fallback depends on the catalog to know of each instance that is out of service. */
    private void checkRestrictions(SimCaller caller, String service, Observed seen) {
        List<Program> listed = programsOf(caller.process.catalog().all(service).stream()
                .filter(it -> it.state() == InstanceState.OUT_OF_SERVICE)
                .toList());
        for (Program it : seen.outOfService) {
            if (it.isRunning() && !it.isStopping && !listed.contains(it)) {
                throw world.violation("%s has forgotten that %s is out of service".formatted(caller.process, it));
            }
        }
        seen.outOfService = listed;
    }

    private void call(SimCaller caller, String service, List<Problem> problems) {
        Observed seen = observed.computeIfAbsent(caller, any -> new HashMap<>())
                .computeIfAbsent(service, any -> new Observed(world.now()));
        Selection selection = caller.select(service);
        if (faults.isCalm(RECOVERY, Scope.values())) {
            seen.control = programsOf(selection.entries());
        }
        if (!seen.control.stream().allMatch(it -> world.serves(caller.process.host, it))) {
            seen.control = List.of(); // more than discovery is broken
        }
        checkExpiry(caller, selection, seen);
        checkRemovals(caller, selection, seen);
        checkLoad(caller, selection, seen);
        checkRestrictions(caller, service, seen);

        Optional<Program> reached = caller.call(service);
        if (reached.filter(it -> world.serves(caller.process.host, it)).isPresent()) {
            seen.succeededAt = world.now();
            seen.lifelessSeconds.remove(reached.get());
            return;
        }
        if (!seen.control.isEmpty()
                && reached.filter(it -> isExempt(caller.process.host, it)).isEmpty()) {
            throw world.violation(
                    "Rule 1: a call of %s to %s has failed, but the control %s works. Selection: %s, left out: %s"
                            .formatted(
                                    caller.process,
                                    service,
                                    seen.control,
                                    selection,
                                    selection.leftOut().values()));
        }
        if (hasPassed(FAILING, seen.succeededAt)
                && reached.filter(it -> !it.isRunning()).isEmpty()
                && problems.stream()
                        .noneMatch(it -> it.kind() == ProblemKind.CALLS_FAIL
                                && it.subject().equals(service))) {
            throw world.violation("Rule 2: all calls of %s to %s fail, but it reports %s"
                    .formatted(caller.process, service, problems));
        }
    }

    /** An exemption: an address is reused between two checks, so that none found it closed. */
    private boolean isExempt(String observer, CatalogEntry entry) {
        return isExempt(observer, world.program(entry.instance().host()));
    }

    private static boolean isExempt(String observer, Program program) {
        return program.reusedAt != null && !program.seenClosedBy.contains(observer);
    }

    /** The stated exception from rule 1: an instance without a sign of life expires. */
    private void checkExpiry(SimCaller caller, Selection selection, Observed seen) {
        boolean hasPeers = caller.process.members().stream()
                .skip(1)
                .anyMatch(it -> it.status().isLive() && !it.isUnresponsive());
        long limit = UnconfirmedInstances.EXPIRY.toSeconds();
        Map<Program, Long> seconds = new HashMap<>();
        for (Candidate<CatalogEntry> candidate : selection.candidates()) {
            CatalogEntry entry = candidate.instance();
            Program program = world.program(entry.instance().host());
            if (!entry.isRegistered()
                    && (!entry.instance().canBeProbed()
                            || world.connect(caller.process.host, program.host()) != Result.ACCEPTED)) {
                seconds.put(program, seen.lifelessSeconds.getOrDefault(program, 0L) + (hasPeers ? 1 : 0));
            }
        }
        seen.lifelessSeconds = seconds;
        if (seconds.values().stream().anyMatch(it -> it > limit + REMOVAL.toSeconds())) {
            throw world.violation("%s has not let these expire: %s".formatted(caller.process, seconds));
        }
        if (seconds.values().stream().anyMatch(it -> it >= limit - REMOVAL.toSeconds())) {
            seen.control = List.of();
        }
    }

    /** An instance has the capacity to take over the calls of one sibling, but not more. */
    private void checkLoad(SimCaller caller, Selection selection, Observed seen) {
        if (2 * selection.entries().size() >= seen.control.size()) {
            seen.sharedAt = world.now();
        } else if (hasPassed(OVERLOAD, seen.sharedAt)) {
            throw world.violation("Rule 1: %s overloads %s, but the control has %s. Left out: %s"
                    .formatted(
                            caller.process,
                            selection,
                            seen.control,
                            selection.leftOut().values()));
        }
    }

    /** The opposite of rule 1: an instance that has really ended loses its calls. */
    private void checkRemovals(SimCaller caller, Selection selection, Observed seen) {
        Map<Program, Duration> unconfirmed = new HashMap<>();
        // Silence alone never empties a list, so silent instances stay while their service has nothing better.
        boolean hasNothingBetter =
                selection.candidates().stream().allMatch(it -> it.instance().state() == InstanceState.UNREACHABLE);
        for (Candidate<CatalogEntry> candidate : selection.candidates()) {
            CatalogEntry entry = candidate.instance();
            Program program = world.program(entry.instance().host());
            if (entry.state().mayHaveStopped()) {
                unconfirmed.put(program, seen.unconfirmedSince.getOrDefault(program, world.now()));
            }
            if (program.endedAt != null
                    && !(hasNothingBetter && program.port == Result.NO_REPLY)
                    && entry.instance().canBeProbed()
                    && isOverdue(caller, program, program.endedAt, unconfirmed.get(program), candidate)) {
                throw world.violation("Opposite of rule 1: %s still has %s as %s, %s"
                        .formatted(caller.process, program, candidate.priority(), entry));
            }
        }
        seen.unconfirmedSince = unconfirmed;
    }

    private boolean isOverdue(
            SimCaller caller,
            Program ended,
            Duration endedAt,
            @Nullable Duration unconfirmedSince,
            Candidate<CatalogEntry> candidate) {
        if (unconfirmedSince != null) {
            // The caller checks this instance itself, whatever else is broken.
            Duration checkedSince = Collections.max(List.of(unconfirmedSince, endedAt));
            Duration closedUntil = ended.reusedAt != null ? ended.reusedAt : world.now();
            if (maySuspectItself(caller)) {
                suspectedItselfAt.put(caller, world.now());
            }
            // The failures until then do not count, so the last one of many needs a further check.
            return closedUntil.minus(checkedSince).compareTo(REMOVAL) > 0
                    && hasPassed(REMOVAL, suspectedItselfAt.getOrDefault(caller, Duration.ZERO));
        }
        Duration limit = ended.port == Result.NO_REPLY ? CRASH_REMOVAL : REMOVAL;
        return candidate.priority() != Priority.LAST_RESORT
                && hasPassed(limit, endedAt)
                && faults.isCalm(world.since(endedAt).plus(RECOVERY), DISCOVERY);
    }

    /** One observer may not remove many instances at once, so it keeps them if many fail for it. */
    private boolean maySuspectItself(SimCaller caller) {
        long failing = caller.services().stream()
                .flatMap(it -> programsOf(caller.process.catalog().all(it)).stream())
                .filter(it -> !it.isRunning())
                .distinct()
                .count();
        return failing > 1;
    }

    private void checkReports(SimCaller caller, List<Problem> problems) {
        if (faults.isCalm(ALL_CLEAR, Scope.values()) && hasPassed(ALL_CLEAR, disturbedAt) && !problems.isEmpty()) {
            throw world.violation(
                    "Rule 2: the system is healthy, but %s reports %s".formatted(caller.process, problems));
        }
    }

    /**
     * Checks that each caller has exactly the instances that run. Call it long after the last
     * fault.
     */
    void checkHealed() {
        for (int i = 0; i < 50 && !world.cluster.converged(); i++) {
            world.cluster.runFor(Duration.ofMillis(100)); // the latest news may be on its way
        }
        if (!world.cluster.converged()) {
            throw world.violation("Rule 1: the network has healed, but the nodes have not found each other");
        }
        for (SimCaller caller : platform.callers) {
            if (caller.process.isServing()) {
                caller.services().forEach(it -> checkCandidates(caller, it));
            }
        }
    }

    /**
     * Returns whether a caller has several candidates whose machines have gone. It may blame its
     * own network for that, in which case only the expiry removes them.
     */
    boolean hasSeveralSilentCandidates() {
        return platform.callers.stream()
                .anyMatch(caller -> caller.services().stream()
                                .flatMap(it -> caller.select(it).candidates().stream())
                                .map(it ->
                                        world.program(it.instance().instance().host()))
                                .filter(it -> !it.isRunning()
                                        && world.connect(caller.process.host, it.host()) == Result.NO_REPLY)
                                .count()
                        > 1);
    }

    private void checkCandidates(SimCaller caller, String name) {
        Set<Program> expected = new HashSet<>(platform.running(name));
        List<CatalogEntry> candidates = caller.select(name).candidates().stream()
                .map(Candidate::instance)
                .filter(it -> !isExempt(caller.process.host, it))
                .toList();
        Set<Program> actual = new HashSet<>(programsOf(candidates));
        if (!actual.equals(expected)) {
            throw world.violation("Long after the last fault, %s has %s for %s, but %s run"
                    .formatted(caller.process, actual, name, expected));
        }
    }

    private List<Program> programsOf(List<CatalogEntry> entries) {
        return entries.stream().map(it -> world.program(it.instance().host())).toList();
    }

    private boolean hasPassed(Duration time, Duration since) {
        return world.since(since).compareTo(time) >= 0;
    }
}
