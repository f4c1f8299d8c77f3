package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * What the checks have shown about the ports of instances that nobody confirms. A port is closed if
 * it refuses a connection, or keeps timing out while this node reaches others. If many ports fail
 * at once, this node's own network is the likelier cause, so the failures do not count. Not
 * thread-safe.
 */
final class CheckedPorts {
    /**
     * How long a refusal waits before it is final, if a firewall could be the cause. Meanwhile, the
     * checks of other ports can show that all connections are refused.
     */
    private static final long REFUSAL_NANOS = TimeUnit.SECONDS.toNanos(2);

    /**
     * If this many ports of a site refuse connections and nothing there is reachable, the node
     * assumes that a firewall is the cause.
     */
    private static final int MANY_REFUSALS = 3;

    /** The ports, oldest first. */
    private final Map<Target, Port> ports = new LinkedHashMap<>();

    /** The number of other processes of this site from which this node currently hears. */
    private int contacts;

    /** The conclusion from the checks of one port. */
    enum Verdict {
        UNKNOWN,
        /** A recent check was answered, and nothing suggests that another program did so. */
        ANSWERING,
        SILENT,
        REFUSED
    }

    private static final class Port {
        final Optional<String> site;

        /** The instances at this port. */
        final List<Announcement> instances = new ArrayList<>();

        /** The latest result that says something about the port. */
        Result last = Result.LOCAL_ERROR;

        /** Whether the latest check has failed, or could not be made. */
        boolean isFailing;

        boolean isFresh;
        int silences;

        /** A port that has refused is not checked again, because another program may take it. */
        boolean hasRefused;

        long refusalFinalNanos;

        /**
         * Whether a proxy or another program may be answering in place of the instance. This is
         * assumed after a failed check, and once a new instance has taken its place.
         */
        boolean isDiscredited;

        /** The verdict that the catalog shows. */
        Verdict shown = Verdict.UNKNOWN;

        Port(Optional<String> site) {
            this.site = site;
        }

        Verdict verdict() {
            if (hasRefused || silences > 0) {
                return hasRefused ? Verdict.REFUSED : Verdict.SILENT;
            }
            return last == Result.ACCEPTED && isFresh && !isDiscredited
                    ? Verdict.ANSWERING
                    : Verdict.UNKNOWN;
        }
    }

    boolean isEmpty() {
        return ports.isEmpty();
    }

    /** Sets the instances whose ports are checked. The results for other ports are discarded. */
    void update(Collection<List<Announcement>> instances, int contacts) {
        ports.values().forEach(it -> it.instances.clear());
        for (List<Announcement> ofService : instances) {
            for (Announcement it : ofService) {
                ports.computeIfAbsent(Target.of(it.instance), any -> new Port(it.instance.site()))
                        .instances
                        .add(it);
            }
        }
        ports.values().removeIf(it -> it.instances.isEmpty());
        this.contacts = contacts;
        excuseIfManyFail();
    }

    /** Returns the ports that need further checks, each with its instances. */
    Map<Target, List<Announcement>> open() {
        Map<Target, List<Announcement>> open = new LinkedHashMap<>();
        ports.forEach(
                (target, port) -> {
                    if (!port.hasRefused) {
                        open.put(target, port.instances);
                    }
                });
        return open;
    }

    Verdict verdict(Target target) {
        Port port = ports.get(target);
        return port == null ? Verdict.UNKNOWN : port.verdict();
    }

    boolean isFailing(Target target) {
        Port port = ports.get(target);
        return port != null && port.isFailing;
    }

    /** Returns the services for whose ports the verdict has changed since the last call. */
    Set<String> takeChanges() {
        Set<String> services = new HashSet<>();
        for (Port port : ports.values()) {
            if (port.shown != port.verdict()) {
                port.shown = port.verdict();
                port.instances.forEach(it -> services.add(it.instance.key().service()));
            }
        }
        return services;
    }

    /**
     * Records the result of a check, and returns whether it differs from the one before.
     *
     * @param isFresh whether the next check follows so soon that this result stays valid until then
     */
    boolean checked(Target target, Result result, boolean isFresh, long nowNanos) {
        Port port = ports.get(target);
        if (port == null) {
            return false;
        }
        port.isFresh = isFresh;
        port.isFailing = result != Result.ACCEPTED && result != Result.STALLED;
        boolean isRepeated = result == port.last;
        if (result == Result.LOCAL_ERROR || isRepeated && result == Result.ACCEPTED) {
            return false;
        }
        port.last = result;
        port.silences = result == Result.NO_REPLY ? port.silences + 1 : 0;
        port.hasRefused = result == Result.REFUSED;
        port.isDiscredited |= port.hasRefused || port.silences > 0;
        port.refusalFinalNanos =
                nowNanos + (port.hasRefused && mayBeFirewall(port) ? REFUSAL_NANOS : 0);
        excuseIfManyFail();
        return !isRepeated;
    }

    /**
     * Takes a new instance of a service as the replacement of the oldest one in doubt, whose open
     * port then proves nothing. Behind a proxy that keeps ports open, each crash would otherwise
     * add an instance that seems to run, until these outnumber the real ones.
     */
    void discreditOne(String service) {
        ports.values().stream()
                .filter(it -> !it.isDiscredited && it.site.isEmpty())
                .filter(it -> it.instances.get(0).instance.key().service().equals(service))
                .findFirst()
                .ifPresent(it -> it.isDiscredited = true);
    }

    /**
     * Discards the failures of a site if this node's own network is their likely cause. Timeouts
     * are discarded if most of the site is unreachable. Refusals are stronger evidence, so they are
     * discarded only if all of it is.
     */
    private void excuseIfManyFail() {
        ports.values().stream()
                .collect(Collectors.groupingBy(it -> it.site))
                .forEach(
                        (site, all) -> {
                            long reached = accepting(all) + (site.isEmpty() ? contacts : 0);
                            if (count(all, Result.NO_REPLY) > Math.max(1, reached)) {
                                all.forEach(it -> it.silences = 0);
                            }
                            if (count(all, Result.REFUSED) >= MANY_REFUSALS && reached == 0) {
                                all.forEach(it -> it.hasRefused = false);
                            }
                        });
    }

    private boolean mayBeFirewall(Port port) {
        return (port.site.isPresent() || contacts == 0)
                && ports.values().stream().filter(it -> it.site.equals(port.site)).count()
                        >= MANY_REFUSALS;
    }

    private static long accepting(Collection<Port> all) {
        return count(all, Result.ACCEPTED) + count(all, Result.STALLED);
    }

    private static long count(Collection<Port> all, Result last) {
        return all.stream().filter(it -> it.last == last).count();
    }

    Set<Target> closed(long nowNanos) {
        boolean reachesOthers = contacts > 0 || accepting(ports.values()) > 0;
        Set<Target> closed = new HashSet<>();
        ports.forEach(
                (target, port) -> {
                    if (port.hasRefused
                            ? nowNanos - port.refusalFinalNanos >= 0
                            : port.silences >= TcpProbe.MAX_SILENT && reachesOthers) {
                        closed.add(target);
                    }
                });
        return closed;
    }
}
