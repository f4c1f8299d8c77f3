package io.gossipdiscovery.routing;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.Instance;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The instances of a service that get calls, and the reason for each one that is left out.
 * Immutable. A {@link Router} returns the same object while nothing changes.
 *
 * @since 0.1.0
 */
public final class Route {
    static final Route EMPTY = of(List.of(), Map.of(), List.of());

    private final List<Candidate<CatalogEntry>> candidates;

    /**
     * The reason to display for each instance if it gets no calls. The map covers all instances of
     * the service, because a caller may skip even those that the route has selected.
     */
    private final Map<CatalogEntry, Reason> reasons;

    private final List<CatalogEntry> remote;
    private final List<CatalogEntry> entries;
    private final List<Instance> instances;
    private final Map<CatalogEntry, Reason> leftOut;
    private final Map<CatalogEntry, Reason> remoteLeftOut;
    private final boolean isFallback;
    private final Optional<Failover> failover;

    private Route(
            List<Candidate<CatalogEntry>> candidates,
            Map<CatalogEntry, Reason> reasons,
            List<CatalogEntry> remote,
            List<Candidate<CatalogEntry>> called,
            Optional<Failover> failover) {
        this.candidates = List.copyOf(candidates);
        this.reasons = reasons;
        this.remote = remote;
        this.failover = failover;
        this.entries = called.stream().map(Candidate::instance).toList();
        this.instances = entries.stream().map(CatalogEntry::instance).toList();
        this.isFallback =
                !called.isEmpty()
                        && called.stream()
                                .allMatch(
                                        it ->
                                                it.priority() == Priority.LAST_RESORT
                                                        || reasons.get(it.instance())
                                                                == Reason.EJECTED);
        Map<CatalogEntry, Reason> here = new LinkedHashMap<>(reasons);
        Map<CatalogEntry, Reason> elsewhere = new LinkedHashMap<>();
        entries.forEach(here::remove);
        for (CatalogEntry entry : remote) {
            Optional.ofNullable(here.remove(entry)).ifPresent(it -> elsewhere.put(entry, it));
        }
        this.leftOut = Collections.unmodifiableMap(here);
        this.remoteLeftOut = Collections.unmodifiableMap(elsewhere);
    }

    /** Creates a route from gossip alone, without considering the outcomes of calls. */
    static Route of(
            List<Candidate<CatalogEntry>> candidates,
            Map<CatalogEntry, Reason> reasons,
            List<CatalogEntry> remote) {
        List<Candidate<CatalogEntry>> called = PriorityLevel.preferred(candidates, it -> it);
        Optional<Failover> failover =
                called.stream()
                        .findFirst()
                        .filter(it -> !it.site().isEmpty())
                        .map(it -> new Failover(0, Map.of(it.site(), 1.0)));
        return new Route(candidates, reasons, remote, called, failover);
    }

    /**
     * Returns a copy of this route that shows where a {@link Caller} actually sends calls.
     *
     * @param called the addresses to which the caller sends calls
     * @param ejected the addresses to which the caller cannot connect
     * @param failover the share of its calls that goes to other sites, or empty if none do
     */
    Route asCalled(Set<Target> called, Set<Target> ejected, Optional<Failover> failover) {
        Set<CatalogEntry> listed = new HashSet<>(entries);
        Map<CatalogEntry, Reason> seen = new LinkedHashMap<>(reasons);
        for (Candidate<CatalogEntry> it : candidates) {
            if (ejected.contains(targetOf(it))) {
                seen.replace(it.instance(), Reason.EJECTED);
            } else if (listed.contains(it.instance())) {
                seen.replace(it.instance(), Reason.FAILING);
            }
        }
        List<Candidate<CatalogEntry>> chosen =
                candidates.stream()
                        .filter(it -> seen.containsKey(it.instance()))
                        .filter(it -> called.contains(targetOf(it)))
                        .toList();
        return new Route(candidates, seen, remote, chosen, failover);
    }

    private static Target targetOf(Candidate<CatalogEntry> candidate) {
        return Target.of(candidate.instance().instance());
    }

    /** Why an instance gets no calls. Later versions may add reasons. */
    @UnstableApi
    public enum Reason {
        /** A filter of the caller rejects the instance. */
        FILTERED("a filter of this application excludes it"),
        /** The status of the instance is neither {@code UP} nor {@code DRAINING}. */
        NOT_UP("it does not accept calls"),
        /** The instance has no port. */
        NO_PORT("it has no port"),
        /** The node of the instance has failed and come back several times. */
        FLAPPING("it has failed and come back several times"),
        /**
         * The instance's node does not reply, or the node that announces the instance on its
         * behalf, such as a Eureka bridge, has lost contact with it.
         */
        SUSPECT("it has stopped replying or sending heartbeats"),
        /**
         * The instance is about to stop, or has just become unready or been taken out of service by
         * an operator.
         */
        DRAINING("it is about to stop or to go out of service"),
        /**
         * Most calls to this instance and the others with the same routing priority fail. Calls
         * therefore go to instances of another priority that perform better.
         */
        FAILING("most calls to it have failed"),
        /**
         * The instance's node was declared dead, so the instance is called only if there is no
         * better one.
         */
        DEAD("its node was declared dead"),

        /**
         * Gossip cannot confirm that the instance is running, and a check could not connect to its
         * port.
         */
        UNREACHABLE("no node vouches for it, and its port accepts no connection"),
        /** The caller could not connect to the instance. */
        EJECTED("this application could not connect to it"),
        /**
         * The instance runs in another site to which the link is down, so it is called only if
         * there is no better instance.
         */
        SITE_DISCONNECTED("its site is disconnected"),
        /**
         * The instance runs in a site that an operator has drained, so it is called only if there
         * is no better instance.
         */
        SITE_DRAINED("its site is drained"),

        /** The instance runs in another site, and the service has a nearer one. */
        STANDBY("it runs in another site, and is not needed now");

        private final String text;

        Reason(String text) {
            this.text = text;
        }

        /** Returns a human-readable description of the reason, such as "it has no port". */
        public String text() {
            return text;
        }
    }

    /**
     * Returns the instances to call, in the order of the catalog, or an empty list if there are
     * none. Calls should be spread evenly over the list.
     */
    public List<Instance> instances() {
        return instances;
    }

    /** Returns the same as {@link #instances}, with the node of each instance. */
    public List<CatalogEntry> entries() {
        return entries;
    }

    /**
     * Returns the instances of all priorities, for a {@link Caller}. That includes those which get
     * calls only if the others fail.
     */
    @UnstableApi
    public List<Candidate<CatalogEntry>> candidates() {
        return candidates;
    }

    /** Returns the {@link #candidates}, with each instance converted by the given function. */
    @UnstableApi
    public <T> List<Candidate<T>> candidates(Function<Instance, T> description) {
        return candidates.stream()
                .map(it -> it.withInstance(description.apply(it.instance().instance())))
                .toList();
    }

    /**
     * Returns the live and dead instances of the service that get no calls, each with the reason.
     */
    @UnstableApi
    public Map<CatalogEntry, Reason> leftOut() {
        return leftOut;
    }

    /**
     * Returns the {@linkplain Catalog#remote instances in other sites} that get no calls, each with
     * the reason. These instances are not included in {@link #leftOut}.
     */
    @UnstableApi
    public Map<CatalogEntry, Reason> remoteLeftOut() {
        return remoteLeftOut;
    }

    /**
     * Returns the share of the calls that goes to each other site, or empty if no calls fail over.
     */
    @UnstableApi
    public Optional<Failover> failover() {
        return failover;
    }

    /**
     * Returns whether the instances are called only because there are no better ones. They are then
     * flapping, suspect, draining, dead, in a disconnected site, or ejected.
     */
    public boolean isFallback() {
        return isFallback;
    }

    @Override
    public String toString() {
        return instances.stream().map(Instance::name).toList().toString();
    }
}
