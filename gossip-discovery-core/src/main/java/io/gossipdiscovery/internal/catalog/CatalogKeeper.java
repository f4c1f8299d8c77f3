package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.internal.catalog.PortCheckResults.Verdict;
import io.gossipdiscovery.internal.catalog.RegistrationIndex.Listing;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.SiteLink;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the catalog of one node. Members, the time and the results of port checks go in; immutable
 * snapshots and the checks to run come out. Only the services that a change concerns are built
 * again.
 *
 * <p>This class has no clock, does no I/O and is not thread-safe.
 */
public final class CatalogKeeper {
    private static final Listing NOTHING = new Listing(List.of(), Map.of());

    /**
     * The interval at which port checks are batched. Checks that become due within one interval start together. While
     * checks are still running, their results are applied to the catalog once per interval, so that a mass failure does
     * not rebuild the catalog for every result.
     */
    private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private CatalogSnapshot catalog = CatalogSnapshot.empty();
    private final RegistrationIndex registrations = new RegistrationIndex();
    private final List<Caller> callers = new CopyOnWriteArrayList<>();
    private final SiteLinks links = new SiteLinks();
    private final UnconfirmedInstances unconfirmed = new UnconfirmedInstances(registrations, links);
    private final PortCheckScheduler checks = new PortCheckScheduler(catalog.lookups);
    private final PortCheckResults ports = new PortCheckResults(checks);

    private final Map<String, Listing> listings = new HashMap<>();

    private @Nullable Address self;

    /** The number of live members that reply, including this node. */
    private int replying;

    private List<Site> sites = List.of();
    private long nowNanos;
    private long sweptNanos;

    public CatalogSnapshot catalog() {
        return catalog;
    }

    public RecentLookups lookups() {
        return catalog.lookups;
    }

    /** Returns the callers on this node. Any thread may read and change the list. */
    public List<Caller> callers() {
        return callers;
    }

    public PortCheckScheduler checks() {
        return checks;
    }

    /**
     * Replaces all members, and returns the catalog. Call {@link #advance} afterwards.
     *
     * @param latest all known members, with this node as the first element
     */
    public CatalogSnapshot update(List<Member> latest, long nowNanos) {
        self = latest.isEmpty() ? null : latest.get(0).id().address();
        Map<Address, @Nullable Member> changes = new LinkedHashMap<>();
        registrations.members().forEach(it -> changes.put(it.id().address(), null));
        latest.forEach(it -> changes.put(it.id().address(), it));
        changes.entrySet().removeIf(it -> it.getValue() == registrations.memberAt(it.getKey()));
        return apply(changes, nowNanos);
    }

    /**
     * Replaces some members, and returns the catalog. Call {@link #advance} afterwards.
     *
     * @param changes the changed members by address. A null value removes the member
     */
    public CatalogSnapshot apply(Map<Address, @Nullable Member> changes, long nowNanos) {
        setTime(nowNanos);
        Set<String> services = new TreeSet<>();
        changes.forEach((address, member) -> {
            Member before = registrations.memberAt(address);
            replying += countIfReplying(member) - countIfReplying(before);
            links.replace(before, member);
            services.addAll(registrations.replace(address, member));
            services.addAll(unconfirmed.servicesFrom(address));
        });
        services.forEach(this::relist);
        services.addAll(unconfirmed.removeReplaced(changes.values()));
        publish(services);
        return catalog;
    }

    private void relist(String service) {
        List<Registration> before = listings.getOrDefault(service, NOTHING).listed();
        Listing now = registrations.listing(service);
        if (!ports.isEmpty()) {
            now.listed().stream()
                    .filter(it -> it.isNew() && it.instance.site().isEmpty() && !it.isSuspect)
                    .filter(it -> !unconfirmed.hasInstanceAt(it.target))
                    .filter(it -> before.stream().noneMatch(old -> old.target.equals(it.target)))
                    .forEach(it -> ports.distrustReplacedInstance(service));
        }
        unconfirmed.update(service, before, now);
        listings.compute(
                service, (key, old) -> now.listed().isEmpty() && now.copies().isEmpty() ? null : now);
    }

    /**
     * Removes the unconfirmed instances that have expired or whose port is closed, applies pending check results to the
     * catalog, and returns the port checks that should start now.
     */
    public List<PortCheckScheduler.Check> advance(long nowNanos) {
        setTime(nowNanos);
        Set<String> services = new HashSet<>();
        boolean isBatchOver = Math.abs(nowNanos - sweptNanos) >= BATCH_NANOS;
        if (isBatchOver) {
            services.addAll(unconfirmed.sweep(this::isClosed, this::isAlive));
            checks.sweep(peers(), callers);
            sweptNanos = nowNanos;
        }
        if (!services.isEmpty() || ports.hasChanges() && (isBatchOver || !checks.isBusy())) {
            publish(services);
        }
        return checks.start(callers);
    }

    /** Returns in how many nanoseconds to call {@link #advance} again, if anything is pending. */
    public OptionalLong waitNanos() {
        return checks.isIdle() && unconfirmed.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(ports.hasChanges() ? BATCH_NANOS : Math.max(BATCH_NANOS, checks.waitNanos()));
    }

    /**
     * Records the result of a port check. Returns true if it differs from the port's previous result, in which case
     * {@link #advance} should be called soon.
     */
    public boolean checked(PortCheckScheduler.InstanceCheck check, Result result, long nowNanos) {
        setTime(nowNanos);
        boolean isFresh = checks.end(check, result == Result.ACCEPTED || result == Result.STALLED);
        // A timeout says nothing about the port if this process was paused meanwhile.
        boolean wasPaused = nowNanos - check.startNanos() > 2 * PortCheckScheduler.TIMEOUT.toNanos();
        Result evidence = result == Result.NO_REPLY && wasPaused ? Result.LOCAL_ERROR : result;
        return ports.checked(check.target(), evidence, isFresh, nowNanos);
    }

    private void setTime(long nowNanos) {
        unconfirmed.addConnectedTime(peers() > 0 ? nowNanos - this.nowNanos : 0);
        checks.setTime(nowNanos);
        this.nowNanos = nowNanos;
    }

    private boolean isClosed(Registration it) {
        return ports.isClosed(it.target, nowNanos) && it.instance.canBeProbed();
    }

    private boolean isAlive(Registration it) {
        if (it.instance.canBeProbed() && !ports.isFailing(it.target)) {
            return true;
        }
        for (Caller caller : callers) {
            if (caller.hasSucceededSince(it.target, sweptNanos)) {
                return true;
            }
        }
        return false;
    }

    private void publish(Set<String> changed) {
        Set<String> services = new TreeSet<>(changed);
        if (!ports.isEmpty()) {
            ports.setReachableProcesses(reachableProcesses());
            services.addAll(ports.takeChanges());
            services.forEach(it -> unconfirmed.removeIfPortClosed(it, this::isClosed));
        }
        List<Site> latest = links.sites(unconfirmed::hasImports);
        if (!latest.equals(sites) && !statesOf(latest).equals(statesOf(sites))) {
            services.addAll(listings.keySet());
            services.addAll(catalog.keys());
        }
        sites = latest;
        Map<String, SiteLink.State> states = new HashMap<>();
        sites.forEach(it -> states.put(it.name(), it.state()));

        for (String service : services) {
            List<Registration> toCheck = new ArrayList<>(unconfirmed.of(service));
            listings.getOrDefault(service, NOTHING).listed().stream()
                    .filter(it -> needsCheck(it, states))
                    .forEach(toCheck::add);
            toCheck.removeIf(it -> !it.instance.canBeProbed());
            ports.update(service, toCheck);
        }
        if (!ports.isEmpty()) {
            ports.setReachableProcesses(reachableProcesses());
        }
        services.addAll(ports.takeChanges());
        Map<String, CatalogSnapshot.Service> next = new HashMap<>();
        services.forEach(it -> next.put(it, service(it, states)));
        catalog = catalog.with(next, sites);
    }

    private static List<Map.Entry<String, SiteLink.State>> statesOf(List<Site> sites) {
        return sites.stream().map(it -> Map.entry(it.name(), it.state())).toList();
    }

    /**
     * Returns whether the port of a registered instance needs to be checked, because the instance is suspect or its
     * site is disconnected.
     */
    private static boolean needsCheck(Registration it, Map<String, SiteLink.State> sites) {
        return Router.stateOf(it, isLinked(it, sites), Verdict.UNKNOWN).mayHaveStopped();
    }

    private static boolean isLinked(Registration it, Map<String, SiteLink.State> sites) {
        return it.instance.site().isPresent() && sites.get(it.instance.site().get()) == SiteLink.State.LINKED;
    }

    private CatalogSnapshot.Service service(String name, Map<String, SiteLink.State> sites) {
        Listing listing = listings.getOrDefault(name, NOTHING);
        List<CatalogEntry> entries = new ArrayList<>(listing.listed().size());
        for (Registration it : listing.listed()) {
            entries.add(entry(it, sites));
        }
        unconfirmed.of(name).forEach(it -> entries.add(entry(it, sites)));
        return new CatalogSnapshot.Service(entries, listing.copies());
    }

    private CatalogEntry entry(Registration it, Map<String, SiteLink.State> sites) {
        boolean isChecked = (it.isUnconfirmed || needsCheck(it, sites)) && it.instance.canBeProbed();
        Verdict port = isChecked ? ports.verdict(it.target) : Verdict.UNKNOWN;
        return it.entry(Router.stateOf(it, isLinked(it, sites), port), port == Verdict.ANSWERING);
    }

    private static int countIfReplying(@Nullable Member member) {
        return RegistrationIndex.isReplying(member) ? 1 : 0;
    }

    private @Nullable Member self() {
        return self == null ? null : registrations.memberAt(self);
    }

    private int peers() {
        return replying - countIfReplying(self());
    }

    /**
     * Returns the number of other processes that this node can reach, as evidence that its own network works. This is
     * the number of responsive peers, plus one if this node registers a reachable external instance on another machine
     * of this site.
     */
    private int reachableProcesses() {
        boolean hasService = Stream.ofNullable(self())
                .flatMap(it -> it.externalInstances().stream())
                .anyMatch(it -> it.state() == ExternalState.ELSEWHERE
                        && !it.isDeregistered()
                        && it.instance().site().isEmpty());
        return peers() + (hasService ? 1 : 0);
    }
}
