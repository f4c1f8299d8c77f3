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
 * Collects evidence about the instances for which discovery cannot vouch, by connecting to their
 * ports. A failed check suspends the calls to an instance. The instance has ended if its port
 * refuses, or if it stays silent while this node reaches others.
 *
 * <p>If many ports fail at once, this node's own network is the likelier cause, so it suspends and
 * ends none of them. This class has no clock, does no I/O and is not thread-safe.
 */
public final class PortChecks {
    /** The time for a connection. Linux repeats a lost SYN after one second. */
    public static final Duration TIMEOUT = Duration.ofMillis(1500);

    /** The maximum number of checks at the same time. Further ones wait. */
    public static final int MAX_RUNNING = 16;

    /** The time between two checks of one port. */
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The interval grows in a larger cluster, so that a port gets no more checks per second. */
    private static final int CHECKS_PER_SECOND = 50;

    /** After a refusal, the other ports have this time to show that the fault is this node's. */
    private static final long REFUSAL_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** A node that reaches nothing of a site takes this many refusing ports for a firewall. */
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

    /** What the checks of one host and port have shown. Several instances may share it. */
    private static final class Port {
        final List<CatalogEntry> entries = new ArrayList<>();
        long dueNanos;
        boolean isChecking;

        /** The latest result that says something about the port. */
        Result last = Result.LOCAL_ERROR;

        int silences;

        /** Stays true if the port accepts again, because another program may have opened it. */
        boolean hasRefused;

        /**
         * Whether an open port no longer suggests that the instance runs, because a check has
         * failed, even if excused, or because a new instance has probably replaced it.
         */
        boolean isDiscredited;

        /** When a refusal becomes final. */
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

    /** Takes the result of a check. Returns whether it is news. */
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
     * Forgets the failures that a fault of this node's network explains. Silence is explained if
     * this node has lost more of a site than it reaches there. A refusal comes from a running
     * machine, so it is explained only if this node reaches nothing of that site.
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

    /** Returns whether further refusals could still make this node suspect itself. */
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

    /** Returns what the checks say about the instances now. Leaves out those without a verdict. */
    Map<Instance, PortStatus> verdicts() {
        Map<Instance, PortStatus> verdicts = new HashMap<>();
        for (Port port : ports.values()) {
            if (port.hasRefused || port.silences > 0) {
                port.entries.forEach(it -> verdicts.put(it.instance(), PortStatus.UNREACHABLE));
            } else if (port.last == Result.ACCEPTED && !port.isDiscredited) {
                // An expired lease is more than a fault of discovery, or self-preservation would
                // apply.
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
     * Takes a new instance for the replacement of one that is being checked. Otherwise, dead
     * instances behind a proxy would add up until they outnumber the living ones.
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

    /** Returns the instances that have ended. */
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
