package io.gossipdiscovery.system;

import io.gossipdiscovery.internal.catalog.Caller;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.catalog.ServiceAnswers;
import io.gossipdiscovery.internal.catalog.ServiceAnswers.Failure;
import io.gossipdiscovery.internal.catalog.ServiceAnswers.Unresponsive;
import io.gossipdiscovery.internal.catalog.Target;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Calls one service as the starter does by default: by round robin over the instances that answer, and without a retry. */
final class RoundRobinCaller implements Caller {
    /** A service counts as called for this time after each call. */
    static final Duration ACTIVE = Duration.ofSeconds(30);

    private static final long REVIEW_MILLIS = 5000;

    final ServiceAnswers answers;

    /** The instances that the node would announce as unresponsive. */
    List<Unresponsive> reported = List.of();

    private final NodeProcess process;
    private final String service;
    private final Router router = Router.create().forListing();
    private final Map<Target, Long> succeededNanos = new HashMap<>();
    private @Nullable Long calledNanos;
    private final AtomicInteger turn = new AtomicInteger(-1);

    RoundRobinCaller(NodeProcess process, String service) {
        this.process = process;
        this.service = service;
        answers = process.answers.of(service);
        process.every(REVIEW_MILLIS, () -> reported = process.answers.review(process.catalog(), process.nanoTime()));
    }

    /** Returns what {@code DiscoveryClient} would list, which is not a call. */
    List<Program> list() {
        return router.select(process.catalog(), service).instances().stream()
                .map(it -> process.world.program(it.host()))
                .toList();
    }

    /** Chooses the program for the next call. */
    Optional<Program> choose() {
        calledNanos = process.nanoTime();
        List<Program> listed = list();
        return listed.isEmpty()
                ? Optional.empty()
                : Optional.of(answers.choose(
                        listed, turn, it -> Target.of(it.instance), process.catalog(), process.nanoTime()));
    }

    /** Makes a call. Returns the program that has served it, or empty if the call has failed. */
    Optional<Program> call() {
        Optional<Program> chosen = choose();
        chosen.ifPresent(this::report);
        Optional<Program> served = chosen.filter(it -> process.world.serves(process.host, it));
        served.ifPresent(it -> succeededNanos.put(Target.of(it.instance), process.nanoTime()));
        return served;
    }

    private void report(Program called) {
        Target target = Target.of(called.instance);
        answers.started(target, process.nanoTime());
        switch (process.world.connect(process.host, called.host())) {
            case ACCEPTED ->
                answers.answered(
                        target,
                        process.world.serves(process.host, called) ? 200 : 500,
                        process.nanoTime(),
                        process.nanoTime());
            case REFUSED -> answers.failed(target, Failure.CONNECTION, process.nanoTime());
            default -> {} // the call waits
        }
    }

    @Override
    public String service() {
        return service;
    }

    @Override
    public boolean isActive(long nowNanos) {
        return calledNanos != null && nowNanos - calledNanos < ACTIVE.toNanos();
    }

    @Override
    public boolean hasSucceededSince(Target target, long nanos) {
        return succeededNanos.getOrDefault(target, Long.MIN_VALUE) >= nanos;
    }
}
