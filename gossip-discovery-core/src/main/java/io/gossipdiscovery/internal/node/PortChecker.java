package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.catalog.PortCheckScheduler;
import io.gossipdiscovery.internal.node.supervisor.ProtocolRuntime;
import io.gossipdiscovery.internal.transport.PortProbe;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the port checks that the {@link CatalogDriver} asks for, and passes their results back to it. */
final class PortChecker {

    private final CatalogDriver driver;
    private final Network network;
    private final NodeExecutors threads;
    private final Supplier<ProtocolRuntime> runtime;
    private Future<?> nextWakeUp = CompletableFuture.completedFuture(null);

    PortChecker(CatalogDriver driver, Network network, NodeExecutors threads, Supplier<ProtocolRuntime> runtime) {
        this.driver = driver;
        this.network = network;
        this.threads = threads;
        this.runtime = runtime;
    }

    /** Makes the driver start the checks that are due, at the end of the next event loop iteration. Thread-safe. */
    void startChecksSoon() {
        runtime.get().command((swim, now) -> driver.requestRun());
    }

    /** Calls {@link #startChecksSoon} after a delay, in place of any call that was scheduled before. Event loop only. */
    void wakeUpIn(long nanos) {
        nextWakeUp.cancel(false);
        nextWakeUp = runtime.get().eventLoop().schedule(this::startChecksSoon, nanos, TimeUnit.NANOSECONDS);
    }

    /** Starts a check, and later passes its result to the driver. Event loop only. */
    void start(PortCheckScheduler.Check check) {
        ProtocolRuntime current = runtime.get();
        network.probe(
                check, new PortProbe.Threads(current.eventLoop(), threads.blockingChecks()), (result, failure) -> {
                    if (check instanceof PortCheckScheduler.InstanceCheck it) {
                        current.command((swim, now) -> driver.checked(it, result, now));
                    } else {
                        complete((PortCheckScheduler.BalancerCheck) check, failure, current);
                    }
                });
    }

    /**
     * Passes the result of a port check to the load balancer that requested it, and then reports to the driver whether
     * the check has passed. The load balancer is called outside the event loop, because it takes locks and runs
     * application code.
     */
    private void complete(
            PortCheckScheduler.BalancerCheck check, @Nullable Throwable failure, ProtocolRuntime current) {
        boolean needsHandshake = failure == null && check.request().needsHandshake();
        CompletableFuture.completedFuture(check)
                .thenApplyAsync(
                        it -> it.request().complete(it.startNanos(), failure),
                        needsHandshake ? threads.blockingChecks() : threads.checkResults())
                .whenComplete((hasPassed, error) -> current.command((swim, now) -> {
                    driver.checked(check, error == null && hasPassed);
                    if (error != null) {
                        current.eventLoop().failed(error);
                    }
                }));
    }
}
