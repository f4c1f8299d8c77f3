package io.gossipdiscovery.system;

import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.internal.calls.Unresponsive;
import io.gossipdiscovery.internal.catalog.Router;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Calls one service as the starter does by default: by round robin over the instances that answer, and without a retry. */
final class RoundRobinCaller {
    /** A service counts as called for this time after each call. */
    static final Duration ACTIVE = Duration.ofSeconds(30);

    private static final long REVIEW_MILLIS = 5000;

    final ServiceCalls<Program> balancer;

    /** The instances that the node would announce as unresponsive. */
    List<Unresponsive> reported = List.of();

    private final NodeProcess process;
    private final String service;
    private final Router router = Router.create().forListing();

    RoundRobinCaller(NodeProcess process, String service) {
        this.process = process;
        this.service = service;
        balancer = new ServiceCalls<>(
                service,
                it -> Target.of(it.instance),
                any -> "",
                Rules.DEFAULT,
                new SplittableRandom(process.index)::nextDouble);
        process.every(REVIEW_MILLIS, () -> {
            process.answers.review(process.catalog(), null, process.nanoTime());
            reported = process.answers.unresponsive();
        });
    }

    /** Returns what {@code DiscoveryClient} would list, which is not a call. */
    List<Program> list() {
        return router.select(process.catalog(), service).instances().stream()
                .map(it -> process.world.program(it.host()))
                .toList();
    }

    /** Chooses the program for the next call. */
    Optional<Program> choose() {
        balancer.markCalled(process.nanoTime());
        List<Program> listed = list();
        return listed.isEmpty() ? Optional.empty() : Optional.of(balancer.pick(listed, process.nanoTime()));
    }

    /** Makes a call. Returns the program that has served it, or empty if the call has failed. */
    Optional<Program> call() {
        Optional<Program> chosen = choose();
        chosen.ifPresent(this::report);
        return chosen.filter(it -> process.world.serves(process.host, it));
    }

    Call<Program> start(Program called) {
        return balancer.start(called, Call.Listener.NONE, process.nanoTime());
    }

    private void report(Program called) {
        Call<Program> call = start(called);
        switch (process.world.connect(process.host, called.host())) {
            case ACCEPTED ->
                call.end(
                        process.world.serves(process.host, called) ? Outcome.SUCCESS : Outcome.ERROR,
                        process.nanoTime());
            case REFUSED -> call.end(ConnectionFailure.REFUSED, process.nanoTime());
            default -> {} // the call waits
        }
    }
}
