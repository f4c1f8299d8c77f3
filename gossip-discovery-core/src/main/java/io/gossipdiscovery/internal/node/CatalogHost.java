package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.calls.PingSweep;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.catalog.PortCheckScheduler;
import io.gossipdiscovery.internal.node.supervisor.ProtocolRuntime;
import io.gossipdiscovery.internal.transport.PortProbe;
import io.gossipdiscovery.model.Member;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** Runs the work of the catalog and of the called services on the event loop of a node: port checks, pings and timers. */
final class CatalogHost implements CatalogDriver.Host {
    private final Node node;
    private Future<?> nextWakeUp = CompletableFuture.completedFuture(null); // used on the event loop

    CatalogHost(Node node) {
        this.node = node;
    }

    @Override
    public List<Member> protocolMembers() {
        return node.runtimes.newest().decoder().members();
    }

    @Override
    public void start(PortCheckScheduler.Check check) {
        ProtocolRuntime current = node.runtimes.newest();
        node.network.probe(
                check,
                new PortProbe.Threads(current.eventLoop(), node.threads.blockingChecks),
                result -> current.command((swim, now) -> node.driver.checked(check, result, now)));
    }

    @Override
    public void wakeUpIn(long nanos) {
        Runnable wakeUp = () -> node.runtimes.newest().command((swim, now) -> node.driver.requestRun());
        nextWakeUp.cancel(false);
        nextWakeUp = node.runtimes.newest().eventLoop().schedule(wakeUp, nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void published(CatalogSnapshot before, CatalogSnapshot after) {
        node.history().catalogChanged(before, after);
        node.view.changed();
        node.join().changed();
    }

    /** Schedules the pings to the instances that keep calls waiting. Any thread may call this. */
    @SuppressWarnings("FutureReturnValueIgnored") // the task only queues a command, and is never cancelled
    void sweepIn(long nanos) {
        ProtocolRuntime current = node.runtimes.newest();
        PingSweep pings = node.callers().pings();
        ProtocolRuntime.Command ping = (swim, now) -> pings.run(
                node.driver.catalog(),
                members -> swim.probeOnDemand(now, members),
                entry -> swim.replyOf(now, entry.node().address()),
                System.nanoTime());
        Runnable sweep = () -> {
            if (!pings.skip()) {
                current.command(ping);
            }
        };
        try {
            current.eventLoop().schedule(sweep, nanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            // The node is closed or restarts, which must not fail the application's call.
        }
    }
}
