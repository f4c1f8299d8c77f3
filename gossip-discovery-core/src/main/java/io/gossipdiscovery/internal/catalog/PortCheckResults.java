package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * What the checks have shown about the ports of instances that nobody confirms. A port is closed if
 * it refuses a connection, or keeps timing out while this node reaches others. If many ports fail
 * at once, this node's own network is the likelier cause, so the failures do not count. Not
 * thread-safe.
 */
final class PortCheckResults {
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

    private final PortCheckScheduler checks;
    private final Map<Target, Port> ports = new HashMap<>();

    /** The instances of each service whose ports are checked. No list is empty. */
    private final Map<String, List<Registration>> byService = new HashMap<>();

    /** The local site has the empty key. A site is removed together with its last port. */
    private final Map<Optional<String>, SitePorts> sites = new HashMap<>();

    /** The services for whose ports the verdict has changed since {@link #takeChanges}. */
    private Set<String> changed = new HashSet<>();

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

    /** Sums up the ports of one site, so that a result need not look at the other ports. */
    private static final class SitePorts {
        final Optional<String> name;
        int size;

        /** The number of ports for each latest result. */
        private final int[] counts = new int[Result.values().length];

        /** The ports whose timeouts currently count against them. */
        final Set<Port> silent = new LinkedHashSet<>();

        /** The ports whose refusal currently counts against them. */
        final Set<Port> refusing = new LinkedHashSet<>();

        SitePorts(Optional<String> name) {
            this.name = name;
        }

        void add(Port port, int count) {
            size += count;
            counts[port.last.ordinal()] += count;
        }

        int count(Result last) {
            return counts[last.ordinal()];
        }

        int accepting() {
            return count(Result.ACCEPTED) + count(Result.STALLED);
        }
    }

    private static final class Port {
        final Target target;
        final SitePorts site;

        /** The instances at this port. */
        final List<Registration> instances = new ArrayList<>(1);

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
        boolean isUntrusted;

        /** The verdict that the catalog shows. */
        Verdict shown = Verdict.UNKNOWN;

        Port(Target target, SitePorts site) {
            this.target = target;
            this.site = site;
        }

        Verdict verdict() {
            if (hasRefused || silences > 0) {
                return hasRefused ? Verdict.REFUSED : Verdict.SILENT;
            }
            return last == Result.ACCEPTED && isFresh && !isUntrusted ? Verdict.ANSWERING : Verdict.UNKNOWN;
        }
    }

    PortCheckResults(PortCheckScheduler checks) {
        this.checks = checks;
    }

    boolean isEmpty() {
        return ports.isEmpty();
    }

    /** Sets the instances of a service whose ports are checked. Other results are discarded. */
    void update(String service, List<Registration> latest) {
        List<Registration> before = byService.getOrDefault(service, List.of());
        byService.compute(service, (key, old) -> latest.isEmpty() ? null : latest);
        before.forEach(it -> portOf(it).instances.remove(it));
        latest.forEach(it -> portOf(it).instances.add(it));
        latest.forEach(it -> refresh(portOf(it)));
        for (Registration it : before) {
            Port port = ports.get(it.target);
            if (port != null && port.instances.isEmpty()) {
                remove(port);
            } else if (port != null) {
                refresh(port);
            }
        }
    }

    private Port portOf(Registration it) {
        Port port = ports.get(it.target);
        if (port == null) {
            port = new Port(it.target, sites.computeIfAbsent(it.instance.site(), SitePorts::new));
            port.site.add(port, 1);
            ports.put(it.target, port);
        }
        return port;
    }

    private void remove(Port port) {
        ports.remove(port.target);
        checks.cancel(port.target);
        port.site.add(port, -1);
        port.site.silent.remove(port);
        port.site.refusing.remove(port);
        if (port.site.size == 0) {
            sites.remove(port.site.name);
        }
    }

    /** Passes the state of a port on to its schedule and its services. */
    private void refresh(Port port) {
        if (port.hasRefused) {
            checks.cancel(port.target);
        } else {
            checks.request(port.instances);
        }
        if (port.shown != port.verdict()) {
            port.shown = port.verdict();
            port.instances.forEach(it -> changed.add(it.service()));
        }
    }

    void setContacts(int contacts) {
        this.contacts = contacts;
        sites.values().forEach(this::excuseIfManyFail);
    }

    Verdict verdict(Target target) {
        Port port = ports.get(target);
        return port == null ? Verdict.UNKNOWN : port.verdict();
    }

    boolean isFailing(Target target) {
        Port port = ports.get(target);
        return port != null && port.isFailing;
    }

    boolean hasChanges() {
        return !changed.isEmpty();
    }

    /** Returns the services for whose ports the verdict has changed since the last call. */
    Set<String> takeChanges() {
        Set<String> services = changed;
        changed = new HashSet<>();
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
        boolean isNews = result != port.last && result != Result.LOCAL_ERROR;
        if (result != Result.LOCAL_ERROR) {
            record(port, result, nowNanos);
            excuseIfManyFail(port.site);
        }
        refresh(port);
        return isNews;
    }

    private void record(Port port, Result result, long nowNanos) {
        SitePorts site = port.site;
        site.add(port, -1);
        port.last = result;
        site.add(port, 1);
        port.silences = result == Result.NO_REPLY ? port.silences + 1 : 0;
        port.hasRefused = result == Result.REFUSED;
        port.isUntrusted |= port.isFailing;
        site.silent.remove(port);
        site.refusing.remove(port);
        if (port.isFailing) {
            (port.hasRefused ? site.refusing : site.silent).add(port);
        }
        boolean mayBeFirewall = (site.name.isPresent() || contacts == 0) && site.size >= MANY_REFUSALS;
        port.refusalFinalNanos = nowNanos + (mayBeFirewall ? REFUSAL_NANOS : 0);
    }

    /**
     * Takes a new instance of a service as the replacement of the oldest unconfirmed one, whose
     * open port then proves nothing. Behind a proxy that keeps ports open, each crash would
     * otherwise add an instance that seems to run, until these outnumber the real ones.
     */
    void distrustOne(String service) {
        for (Registration it : byService.getOrDefault(service, List.of())) {
            Port port = portOf(it);
            if (!port.isUntrusted && port.site.name.isEmpty()) {
                port.isUntrusted = true;
                refresh(port);
                return;
            }
        }
    }

    /**
     * Discards the failures of a site if this node's own network is their likely cause. Timeouts
     * are discarded if most of the site is unreachable. Refusals are stronger evidence, so they are
     * discarded only if all of it is.
     */
    private void excuseIfManyFail(SitePorts site) {
        int reached = site.accepting() + (site.name.isEmpty() ? contacts : 0);
        if (site.count(Result.NO_REPLY) > Math.max(1, reached)) {
            excuse(site.silent);
        }
        if (site.count(Result.REFUSED) >= MANY_REFUSALS && reached == 0) {
            excuse(site.refusing);
        }
    }

    private void excuse(Set<Port> failed) {
        for (Port port : failed) {
            port.silences = 0;
            port.hasRefused = false;
            refresh(port);
        }
        failed.clear();
    }

    boolean isClosed(Target target, long nowNanos) {
        Port port = ports.get(target);
        if (port == null || port.hasRefused) {
            return port != null && nowNanos - port.refusalFinalNanos >= 0;
        }
        return port.silences >= TcpProbe.MAX_SILENT
                && (contacts > 0 || sites.values().stream().anyMatch(it -> it.accepting() > 0));
    }
}
