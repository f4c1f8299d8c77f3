package io.gossipdiscovery.sim;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.catalog.PortCheckScheduler;
import io.gossipdiscovery.internal.node.CatalogDriver;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.sim.runtime.SimAddresses;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/**
 * Runs the catalog of one process. A {@linkplain SimSetup#liveCatalogs live} catalog follows each
 * change, and its checks take time. Any other one catches up whenever a test looks, which is much
 * quicker in a large cluster. There, a port counts as open unless its machine refuses connections.
 */
final class SimCatalog implements CatalogDriver.Host {

    private static final long ROUND_TRIP_NANOS = 1_000_000;

    final CatalogDriver driver = new CatalogDriver(this);

    private final SimWorld world;
    private final SimNode node;
    private final NodeOutput output;
    private final Queue<PortCheckScheduler.Check> started = new ArrayDeque<>();
    private long wakeUps;

    SimCatalog(SimWorld world, SimNode node, NodeOutput output) {
        this.world = world;
        this.node = node;
        this.output = output;
    }

    Catalog latest() {
        if (!world.setup().hasLiveCatalogs()) {
            driver.requestRun();
            driver.run(world.nowNanos());
            while (!started.isEmpty()) {
                PortCheckScheduler.Check check = started.remove();
                Result result = resultOf(check) == Result.REFUSED ? Result.REFUSED : Result.ACCEPTED;
                driver.checked(check, result, world.nowNanos());
                driver.run(world.nowNanos());
            }
        }
        return driver.catalog();
    }

    void iterationEnded() {
        if (world.setup().hasLiveCatalogs()) {
            driver.run(world.nowNanos());
        }
    }

    private Result resultOf(PortCheckScheduler.Check check) {
        SimNode owner = world.node(
                SimAddresses.node(check.node().address(), world.nodes().size()));
        if (owner.isAlive()) {
            return Result.ACCEPTED;
        }
        return owner.refusesConnections() ? Result.REFUSED : Result.NO_REPLY;
    }

    @Override
    public List<Member> protocolMembers() {
        return node.members();
    }

    @Override
    public void start(PortCheckScheduler.Check any) {
        PortCheckScheduler.Check check = any;
        if (!world.setup().hasLiveCatalogs()) {
            started.add(check);
            return;
        }
        node.cpu().countStep();
        Result result = resultOf(check);
        inputIn(
                result == Result.NO_REPLY ? PortCheckScheduler.TIMEOUT.toNanos() : ROUND_TRIP_NANOS,
                () -> driver.checked(check, result, world.nowNanos()));
    }

    @Override
    public void wakeUpIn(long nanos) {
        long number = ++wakeUps;
        if (world.setup().hasLiveCatalogs()) {
            world.loop().in(nanos, () -> inputIf(number == wakeUps));
        }
    }

    private void inputIf(boolean isLatest) {
        if (isLatest && node.output() == output && node.isRunning()) {
            node.input(driver::requestRun);
        }
    }

    /** Passes an input to the process after a delay, or later if it is paused then. */
    private void inputIn(long nanos, Runnable work) {
        world.loop().in(nanos, () -> {
            if (node.output() == output && node.isRunning()) {
                node.input(work);
            } else if (node.output() == output && node.isAlive()) {
                inputIn(PortCheckScheduler.TIMEOUT.toNanos(), work);
            }
        });
    }

    @Override
    public void published(CatalogSnapshot before, CatalogSnapshot after) {}
}
