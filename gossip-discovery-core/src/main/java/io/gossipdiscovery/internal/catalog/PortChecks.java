package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.PortStatus;
import io.gossipdiscovery.internal.shared.TcpProbe;
import io.gossipdiscovery.internal.shared.TcpProbe.Result;
import io.gossipdiscovery.model.Holding;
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
         * Whether a proxy or another program may be answering at this port instead of the instance.
         * If so, a successful connection does not show that the instance is running. This is set
         * once a check has failed, or once a newly registered instance has probably replaced this
         * one.
         */
        boolean isDiscredited;

        /**
         * The time from which the instances at this port count as stopped, if the port has refused
         * a connection. Normally this is the time of the refusal. If a firewall may have caused the
         * refusal, it is {@link #REFUSAL_NANOS} later.
         */
        long finalNanos;

        Optional<String> site() {
            return entries.get(0).site();
        }
    }

    /**
     * Replaces the instances to check. A port that is not among them any more is forgotten.
     *
     * @param peers the number of other members that reply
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
     * <p>Timeouts are discarded if at least two ports time out, and these outnumber the reachable
     * ports and peers of the site. A refused connection is stronger evidence that an instance has
     * stopped. Refusals are therefore discarded only if there are several and nothing in the site
     * is reachable.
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
     * Returns whether a refused connection to this port may turn out to be caused by a firewall. It
     * takes {@link #MANY_REFUSALS} refusing ports in one site to assume a firewall, so at least
     * that many must be under observation there. In the local site, a firewall is ruled out as long
     * as any peer replies.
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
                // Do not report an instance as answering if its Eureka lease has expired. It has
                // stopped sending heartbeats, so it is probably broken even though its port is
                // open. The network is unlikely to be the cause, because the Eureka bridge stops
                // expiring leases during a network failure.
                port.entries.stream()
                        .filter(it -> !hasExpired(it))
                        .forEach(it -> verdicts.put(it.instance(), PortStatus.ANSWERING));
            }
        }
        return Collections.unmodifiableMap(verdicts);
    }

    private static boolean hasExpired(CatalogEntry entry) {
        return entry.hold().filter(it -> it.holding() == Holding.EXPIRED).isPresent();
    }

    /**
     * Assumes that a newly registered instance replaces an old instance of the same service, one
     * that gossip can no longer confirm as running. The old instance is no longer reported as
     * answering, even if its port accepts connections.
     *
     * <p>This matters if a proxy keeps the ports of dead instances open. Each crash would otherwise
     * leave behind an instance that seems to answer, until these outnumber the live instances.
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
