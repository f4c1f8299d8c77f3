package io.gossipdiscovery.system;

import io.gossipdiscovery.calls.internal.LocalCalls;
import io.gossipdiscovery.calls.internal.NamedBalancer;
import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.calls.internal.metrics.CallReport;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.internal.report.problems.ProblemTracker;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** An application that calls some services. It retries a call once if that could not connect. */
final class SimCaller {
    final NodeProcess process;

    /** When each attempt to call a service was made in the last minute, or else the latest one. */
    final Map<String, Deque<Long>> attempts = new TreeMap<>();

    private final World world;
    private final ProblemTracker tracker;
    private final Map<String, PriorityBalancer<CatalogEntry>> balancers = new LinkedHashMap<>();
    private final Map<String, Selection> selections = new LinkedHashMap<>();

    SimCaller(NodeProcess process, List<String> services) {
        this.process = process;
        world = process.world;
        tracker = new ProblemTracker(process.callers());
        for (String service : services) {
            PriorityBalancer<CatalogEntry> balancer = new PriorityBalancer<>(
                    service,
                    it -> Target.of(it.instance()),
                    world.random.split()::nextDouble,
                    new Rules(true, true, true, Rules.DEFAULT.ejectionTime()));
            balancers.put(service, balancer);
            process.callers().add(new NamedBalancer(balancer).attach());
        }
    }

    /** Returns the report of this caller, after it has passed through its bytes. */
    CallReport report(int phase) {
        LocalCalls calls = new LocalCalls(process.callers());
        calls.setApplication(process.host);
        return CallReport.decode(calls.answer(phase, process.nanoTime())).orElseThrow();
    }

    Set<String> services() {
        return balancers.keySet();
    }

    Selection select(String service) {
        return process.catalog().select(service);
    }

    /** Returns what the page, the log, health and the meters would show now. */
    List<Problem> problems() {
        return tracker.update(process.catalog(), process.members(), process.nanoTime());
    }

    /** Makes a call. Returns the program whose port has accepted it, or empty if none has. */
    Optional<Program> call(String service) {
        PriorityBalancer<CatalogEntry> balancer = Objects.requireNonNull(balancers.get(service));
        Selection selection = select(service);
        if (selections.put(service, selection) != selection) {
            balancer.update(selection.candidates(), process.nanoTime());
        }
        List<Target> tried = new ArrayList<>();
        Optional<Program> reached = attempt(service, balancer, tried);
        return reached.isPresent() || tried.isEmpty() ? reached : attempt(service, balancer, tried);
    }

    private Optional<Program> attempt(String service, PriorityBalancer<CatalogEntry> balancer, List<Target> tried) {
        long now = process.nanoTime();
        Deque<Long> times = attempts.computeIfAbsent(service, any -> new ArrayDeque<>());
        times.removeIf(it -> now - it > Duration.ofMinutes(1).toNanos());
        times.add(now);
        Call<CatalogEntry> call =
                balancer.pick(tried, now).map(it -> balancer.start(it, now)).orElse(null);
        if (call == null) {
            balancer.engine().foundNoInstance(now);
            balancer.countNoInstance(now);
            return Optional.empty();
        }
        Program program = world.program(call.instance().instance().host());
        Optional<ConnectionFailure> failure = failureOf(world.connect(process.host, program.host()));
        tried.add(Target.of(program.instance));
        failure.ifPresentOrElse(it -> call.end(it, now), () -> call.end(outcomeOf(program), now));

        return Optional.of(program).filter(any -> failure.isEmpty());
    }

    private static Outcome outcomeOf(Program program) {
        if (!program.isRunning()) {
            return Outcome.CLIENT_ERROR; // another program has the port
        }
        return program.answersWithErrors ? Outcome.ERROR : Outcome.SUCCESS;
    }

    static Optional<ConnectionFailure> failureOf(Result result) {
        return switch (result) {
            case REFUSED -> Optional.of(ConnectionFailure.REFUSED);
            case NO_REPLY -> Optional.of(ConnectionFailure.TIMED_OUT);
            default -> Optional.empty();
        };
    }
}
