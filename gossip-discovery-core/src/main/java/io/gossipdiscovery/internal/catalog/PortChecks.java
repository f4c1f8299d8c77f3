package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.PortStatus;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.model.Instance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Schedules and evaluates port checks. When gossip cannot tell whether an instance is running, the
 * node checks it by connecting to its port. A failed check marks the instance as unreachable, so
 * that it gets no calls. The instance counts as stopped if its port refuses the connection, or
 * keeps timing out while this node can reach other ports or peers.
 *
 * <p>If many ports fail at once, this node's own network is the likelier cause, so no instance is
 * marked as unreachable or stopped. This class has no clock, does no I/O and is not thread-safe.
 */
public final class PortChecks {
    /**
     * The connect timeout. It allows for one lost SYN, which Linux retransmits after one second.
     */
    public static final Duration TIMEOUT = Duration.ofMillis(1500);

    /** The maximum number of concurrent port checks. Further checks wait until one has finished. */
    public static final int MAX_RUNNING = 16;

    /** The time between two checks of one port. */
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * The maximum number of checks per second that a port gets from all nodes together. In a larger
     * cluster, each node checks less often.
     */
    private static final int CHECKS_PER_SECOND = 50;

    /**
     * How long to wait before concluding from a refused connection that an instance has stopped, if
     * a firewall could be the cause. The wait gives checks of other ports time to show that all
     * connections are being refused.
     */
    private static final long REFUSAL_NANOS = TimeUnit.SECONDS.toNanos(2);

    /**
     * If this many ports of a site refuse connections and nothing there is reachable, the node
     * assumes that a firewall is the cause.
     */
    private static final int MANY_REFUSALS = 3;

    private Map<String, Port> ports = new LinkedHashMap<>();
    private int peers;
    private int running;

    /** One attempt to connect to the port of an instance. Report its result exactly once. */
    public static final class Check {
        private final Port port;
        private final CatalogEntry entry;
        private final long startNanos;

        private Check(Port port, long startNanos) {
            this.port = port;
            this.entry = port.entries.get(0);
            this.startNanos = startNanos;
        }

        public CatalogEntry entry() {
            return entry;
        }
    }

    /** The check results for one host and port, which several instances may share. */
    private static final class Port {
        final List<CatalogEntry> entries = new ArrayList<>();
        long dueNanos;
        boolean isChecking;

        /**
         * The result of the latest check. Checks that say nothing about the port are ignored: local
         * errors, and timeouts while this process was paused.
         */
        Result last = Result.LOCAL_ERROR;

        int silences;

        /**
         * Whether the port has refused a connection. Such a port is not checked again, because
         * another program may take it over.
         */
        boolean hasRefused;

        /**
         * Whether a successful connection to this port no longer proves that the instance is
         * running, because a proxy or another program may be answering instead. This is assumed
         * after a failed check, or when a new instance of the same service registers and is taken
         * to be its replacement.
         */
        boolean isDiscredited;

        /**
         * When a refused connection becomes final, so that the instances at this port count as
         * stopped. A refusal is normally final at once, or after {@link #REFUSAL_NANOS} if a
         * firewall may have caused it.
         */
        long finalNanos;

        Optional<String> site() {
            return entries.get(0).site();
        }
    }

    /**
     * Sets the instances whose ports are checked. Earlier results are kept for those ports, and
     * discarded for all others.
     *
     * @param peers the number of other members that this node can currently reach
     */
    void update(Collection<CatalogEntry> entries, int peers, long nowNanos) {
        Map<String, Port> before = ports;
        before.values().forEach(it -> it.entries.clear());
        ports = new LinkedHashMap<>();
        for (CatalogEntry entry : entries) {
            if (entry.instance().canBeProbed()) {
                String address = MemberCatalog.address(entry.instance());
                ports.computeIfAbsent(
                                address,
                                any ->
                                        before.containsKey(address)
                                                ? before.get(address)
                                                : newPort(nowNanos))
                        .entries
                        .add(entry);
            }
        }
        this.peers = peers;
        excuseIfManyFail();
    }

    private static Port newPort(long nowNanos) {
        Port port = new Port();
        port.dueNanos = nowNanos;
        return port;
    }

    /** Returns the checks that are due, the longest overdue first. */
    List<Check> start(long nowNanos) {
        List<Port> due =
                ports.values().stream()
                        .filter(it -> !it.isChecking && !it.hasRefused)
                        .filter(it -> nowNanos - it.dueNanos >= 0)
                        .sorted(Comparator.comparingLong(it -> it.dueNanos - nowNanos))
                        .limit(MAX_RUNNING - running)
                        .toList();
        due.forEach(it -> it.isChecking = true);
        running += due.size();
        return due.stream().map(it -> new Check(it, nowNanos)).toList();
    }

    /**
     * Records the result of a check, and returns whether it may have changed the status of an
     * instance.
     */
    boolean end(Check check, Result result, long nowNanos) {
        Port port = check.port;
        running--;
        port.isChecking = false;
        port.dueNanos =
                check.startNanos
                        + INTERVAL_NANOS * Math.max(CHECKS_PER_SECOND, peers) / CHECKS_PER_SECOND;
        boolean wasPaused = nowNanos - check.startNanos > TIMEOUT.toNanos() + INTERVAL_NANOS;
        if (port.entries.isEmpty()
                || result == Result.LOCAL_ERROR
                || result == Result.NO_REPLY && wasPaused
                || result == Result.ACCEPTED && port.last == Result.ACCEPTED) {
            return false;
        }
        port.last = result;
        port.silences = result == Result.NO_REPLY ? port.silences + 1 : 0;
        port.hasRefused = result == Result.REFUSED;
        port.isDiscredited |= port.hasRefused || port.silences > 0;
        port.finalNanos = nowNanos + (port.hasRefused && mayBeFirewall(port) ? REFUSAL_NANOS : 0);
        excuseIfManyFail();
        return true;
    }

    /**
     * Discards failed port checks if so many fail that this node's own network is the likely cause.
     * The ports of each site are evaluated separately.
     *
     * <p>Timeouts are discarded if several ports time out and most of the site is unreachable.
     * Refused connections are stronger evidence that instances have stopped, so they are discarded
     * only if the whole site is unreachable.
     */
    private void excuseIfManyFail() {
        Map<Optional<String>, List<Port>> sites =
                ports.values().stream().collect(Collectors.groupingBy(Port::site));
        sites.forEach(
                (site, all) -> {
                    long reached = accepting(all) + (site.isEmpty() ? peers : 0);
                    if (count(all, Result.NO_REPLY) > Math.max(1, reached)) {
                        all.forEach(it -> it.silences = 0);
                    }
                    if (count(all, Result.REFUSED) >= MANY_REFUSALS && reached == 0) {
                        all.forEach(it -> it.hasRefused = false);
                    }
                });
    }

    /**
     * Returns whether a firewall could be the reason why this port refuses connections. A firewall
     * is considered only if this node is checking at least {@link #MANY_REFUSALS} ports in the same
     * site. In the local site, a firewall is ruled out as long as any peer replies.
     */
    private boolean mayBeFirewall(Port port) {
        return (port.site().isPresent() || peers == 0)
                && ports.values().stream().filter(it -> it.site().equals(port.site())).count()
                        >= MANY_REFUSALS;
    }

    private boolean reachesOthers() {
        return peers > 0 || accepting(ports.values()) > 0;
    }

    private static long accepting(Collection<Port> all) {
        return count(all, Result.ACCEPTED) + count(all, Result.STALLED);
    }

    private static long count(Collection<Port> all, Result last) {
        return all.stream().filter(it -> it.last == last).count();
    }

    /**
     * Returns the current port status of each checked instance. Instances whose checks are
     * inconclusive are omitted.
     */
    Map<Instance, PortStatus> verdicts() {
        Map<Instance, PortStatus> verdicts = new HashMap<>();
        for (Port port : ports.values()) {
            if (port.hasRefused || port.silences > 0) {
                port.entries.forEach(it -> verdicts.put(it.instance(), PortStatus.UNREACHABLE));
            } else if (port.last == Result.ACCEPTED && !port.isDiscredited) {
                port.entries.forEach(it -> verdicts.put(it.instance(), PortStatus.ANSWERING));
            }
        }
        return Collections.unmodifiableMap(verdicts);
    }

    /**
     * Assumes that a newly registered instance replaces one of the suspect or dead instances of its
     * service. From now on, an open port no longer counts as a sign that the replaced instance is
     * running.
     *
     * <p>This matters if a proxy keeps the ports of dead instances open. Each crash would otherwise
     * leave behind another instance that seems to be running.
     */
    void replacedBy(Instance successor) {
        ports.values().stream()
                .filter(it -> !it.isDiscredited && it.site().isEmpty())
                .filter(
                        it ->
                                it.entries
                                        .get(0)
                                        .instance()
                                        .service()
                                        .equalsIgnoreCase(successor.service()))
                .findFirst()
                .ifPresent(it -> it.isDiscredited = true);
    }

    /**
     * Returns the instances that are considered stopped, because their port has refused a
     * connection or keeps timing out. Timeouts count only while this node's own network seems to
     * work, meaning that it has peers or can connect to another checked port.
     */
    Set<CatalogEntry> ended(long nowNanos) {
        boolean reachesOthers = reachesOthers();
        Set<CatalogEntry> ended = new HashSet<>();
        for (Port port : ports.values()) {
            if (port.hasRefused
                    ? nowNanos - port.finalNanos >= 0
                    : port.silences >= TcpProbe.MAX_SILENT && reachesOthers) {
                ended.addAll(port.entries);
            }
        }
        return ended;
    }

    boolean isEmpty() {
        return ports.isEmpty();
    }
}
