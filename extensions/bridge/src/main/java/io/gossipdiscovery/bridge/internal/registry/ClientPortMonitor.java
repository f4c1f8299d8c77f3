package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.bridge.internal.access.ServicePatterns;
import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters;
import io.gossipdiscovery.bridge.internal.runtime.ClusterNode;
import io.gossipdiscovery.bridge.internal.runtime.Scheduler;
import io.gossipdiscovery.internal.shared.TcpProbe.Result;
import io.gossipdiscovery.model.Subscription;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Decides when to probe the port of each client: once a second, when the client's connection to the
 * bridge closes, and when the registry asks for it. Used on one thread.
 */
public final class ClientPortMonitor {
    private static final long INTERVAL_MILLIS = 1000;

    /**
     * The target rate of routine probes. If there are too many clients to probe each once a second,
     * clients with an open connection to the bridge are probed less often.
     */
    private static final int PROBES_PER_SECOND = 500;

    /** Maximum number of probes at a time. Others wait. */
    private static final int MAX_RUNNING = 256;

    /**
     * The delays between the probes of a client that must be checked urgently, for example because
     * its connection has closed. Several probes are needed, because a port may still accept
     * connections for a moment after its process was killed.
     */
    private static final long[] SERIES_MILLIS = {0, 50, 150};

    private final Scheduler scheduler;
    private final Connector connector;
    private final Registry registry;
    private final Map<Lease, Target> targets = new HashMap<>();
    private final Map<Object, Set<Target>> byConnection = new HashMap<>();
    private final Deque<Target> waiting = new ArrayDeque<>();
    private int running;

    /** Connects to the port of a client. */
    @FunctionalInterface
    public interface Connector {
        /**
         * Starts a connection attempt to the Eureka client's port. The listener receives the result
         * later, on the monitor's thread.
         *
         * @return false if the client has no known address, in which case the listener is not
         *     called
         */
        boolean probe(Lease lease, Consumer<Result> listener);
    }

    /** The probe schedule of one registered Eureka client. */
    private static final class Target {
        final Lease lease;

        /** The connection of the client's latest request, or null if it is closed. */
        @Nullable Object connection;

        /** The timer for the next probe, or null while a probe is queued or running. */
        @Nullable Subscription timer;

        /**
         * The index in {@code SERIES_MILLIS} of the delay before the next probe. It is reset to 0
         * when the client's connection closes, which starts a quick series of probes. Past the end
         * of the array, the regular probe interval applies.
         */
        int step;

        Target(Lease lease) {
            this.lease = lease;
        }
    }

    /**
     * Creates the monitor together with its registry. The monitor probes the ports of the clients
     * in that registry.
     */
    public ClientPortMonitor(
            ClusterNode node,
            BridgeCounters counters,
            ServicePatterns notProbed,
            Scheduler scheduler,
            Connector connector) {
        this.scheduler = scheduler;
        this.connector = connector;
        registry = new Registry(node, counters, notProbed, this::probeNow, scheduler.nanoTime());
    }

    public Registry registry() {
        return registry;
    }

    private void probeNow(Lease lease) {
        Target target = targets.get(lease);
        if (target != null) {
            hurry(target);
        } else if (lease.instance().canBeProbed()) {
            // Purge obsolete probes, so that a client that keeps replacing its instances cannot
            // make the queue grow.
            waiting.removeIf(this::forgetIfUnwanted);
            target = new Target(lease);
            targets.put(lease, target);
            scheduleNext(target);
        }
    }

    /**
     * Records the connection on which a heartbeat or a registration has arrived. Returns true if
     * the connection was not known before, in which case the caller must call {@link #closed} when
     * it closes.
     */
    public boolean heard(Lease lease, Object connection) {
        Target target = targets.get(lease);
        if (target == null || target.connection == connection) {
            return false;
        }
        unlink(target);
        target.connection = connection;
        boolean isNew = !byConnection.containsKey(connection);
        byConnection.computeIfAbsent(connection, any -> new LinkedHashSet<>()).add(target);
        return isNew;
    }

    private void unlink(Target target) {
        Set<Target> others = byConnection.get(target.connection);
        if (others != null) {
            others.remove(target);
        }
    }

    /**
     * Probes the clients that were using a connection which has just closed, because they may have
     * stopped.
     */
    public void closed(Object connection) {
        for (Target target : Objects.requireNonNull(byConnection.remove(connection))) {
            target.connection = null;
            target.lease.port.disconnected(scheduler.nanoTime());
            target.step = 0;
            hurry(target);
        }
    }

    /** Makes a client's next probe due immediately, unless one is already queued or running. */
    private void hurry(Target target) {
        if (target.timer != null) {
            target.timer.close();
            target.timer = scheduler.schedule(0, () -> due(target, true));
            target.step = Math.max(1, target.step);
        }
    }

    private void scheduleNext(Target target) {
        boolean isUrgent = target.step < SERIES_MILLIS.length;
        long millis = isUrgent ? SERIES_MILLIS[target.step++] : interval(target);
        target.timer = scheduler.schedule(millis, () -> due(target, isUrgent));
    }

    private long interval(Target target) {
        return target.connection == null || target.lease.port.isFailing()
                ? INTERVAL_MILLIS
                : Math.max(INTERVAL_MILLIS, 1000L * targets.size() / PROBES_PER_SECOND);
    }

    private void due(Target target, boolean isUrgent) {
        target.timer = null;
        if (isUrgent) {
            waiting.addFirst(target);
        } else {
            waiting.addLast(target);
        }
        startWaiting();
    }

    private void startWaiting() {
        while (running < MAX_RUNNING && !waiting.isEmpty()) {
            Target target = waiting.removeFirst();
            if (forgetIfUnwanted(target)) {
                continue;
            }
            if (connector.probe(target.lease, result -> ended(target, result))) {
                running++;
            } else {
                scheduleNext(target);
            }
        }
    }

    private void ended(Target target, Result result) {
        running--;
        scheduleNext(target);
        registry.probed(target.lease, result, scheduler.nanoTime());
        startWaiting();
    }

    private boolean forgetIfUnwanted(Target target) {
        boolean isUnwanted = target.lease.isEnded || !target.lease.instance().canBeProbed();
        if (isUnwanted) {
            unlink(target);
            targets.remove(target.lease);
        }
        return isUnwanted;
    }
}
