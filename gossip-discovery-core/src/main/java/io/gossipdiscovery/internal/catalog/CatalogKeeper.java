package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.catalog.Announcements.Listing;
import io.gossipdiscovery.internal.catalog.CheckedPorts.Verdict;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.SiteLink;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Builds the catalog of one node. Members, the time and the results of port checks go in; immutable
 * snapshots and the checks to run come out. Only the services that a change concerns are built
 * again.
 *
 * <p>This class only passes data between its parts. It has no clock, does no I/O and is not
 * thread-safe.
 */
public final class CatalogKeeper {
    private static final Listing NOTHING = new Listing(List.of(), Map.of());

    private final Announcements announcements = new Announcements();
    private final SiteLinks links = new SiteLinks();
    private final UnconfirmedInstances unconfirmed = new UnconfirmedInstances(announcements, links);
    private final CheckedPorts ports = new CheckedPorts();
    private final PortChecks checks = new PortChecks();

    private final Map<String, Listing> listings = new HashMap<>();

    /** The instances of each service whose ports are checked. No list is empty. */
    private final Map<String, List<Announcement>> checked = new TreeMap<>();

    private @Nullable Address self;

    /** The number of live members that reply, including this node. */
    private int replying;

    private List<Site> sites = List.of();
    private long advancedNanos;
    private CatalogSnapshot catalog = CatalogSnapshot.empty();

    public CatalogSnapshot catalog() {
        return catalog;
    }

    /** Returns the schedule of the port checks, to which load balancers are added. */
    public PortChecks checks() {
        return checks;
    }

    /**
     * Replaces all members, and returns the catalog. Call {@link #advance} afterwards.
     *
     * @param latest starts with this node
     */
    public CatalogSnapshot update(List<Member> latest, long nowNanos) {
        self = latest.isEmpty() ? null : latest.get(0).id().address();
        Map<Address, @Nullable Member> changes = new LinkedHashMap<>();
        announcements.members().forEach(it -> changes.put(it.id().address(), null));
        latest.forEach(it -> changes.put(it.id().address(), it));
        changes.entrySet().removeIf(it -> it.getValue() == announcements.memberAt(it.getKey()));
        return apply(changes, nowNanos);
    }

    /**
     * Replaces some members, and returns the catalog. Call {@link #advance} afterwards.
     *
     * @param changes the members by their addresses. A forgotten one is null
     */
    public CatalogSnapshot apply(Map<Address, @Nullable Member> changes, long nowNanos) {
        Set<String> services = new TreeSet<>(endStopped(nowNanos));
        changes.forEach(
                (address, member) -> {
                    Member before = announcements.memberAt(address);
                    replying += countIfReplying(member) - countIfReplying(before);
                    links.replace(before, member);
                    services.addAll(announcements.replace(address, member));
                });
        if (!unconfirmed.isEmpty()) {
            services.addAll(unconfirmed.servicesFrom(changes.keySet()));
        }
        services.forEach(this::relist);
        services.addAll(unconfirmed.endReplaced(changes.values()));
        publish(services);
        return catalog;
    }

    private void relist(String service) {
        List<Announcement> before = listings.getOrDefault(service, NOTHING).listed();
        Listing now = announcements.listing(service);
        if (checked.containsKey(service)) {
            Set<Target> known = new HashSet<>();
            Stream.concat(before.stream(), unconfirmed.of(service).stream())
                    .forEach(it -> known.add(Target.of(it.instance)));
            now.listed().stream()
                    .filter(
                            it ->
                                    it.instance.site().isEmpty()
                                            && !known.contains(Target.of(it.instance)))
                    .forEach(it -> ports.discreditOne(service));
        }
        unconfirmed.update(service, before, now);
        listings.compute(
                service,
                (key, old) -> now.listed().isEmpty() && now.copies().isEmpty() ? null : now);
    }

    /**
     * Ends the instances whose time has come, and returns the port checks that should start now.
     */
    public List<PortChecks.Check> advance(long nowNanos) {
        Set<String> services = new HashSet<>(endStopped(nowNanos));
        services.addAll(ports.takeChanges());
        if (!services.isEmpty()) {
            publish(services);
        }
        return checks.start(ports.open(), peers(), nowNanos);
    }

    /** Returns in how many nanoseconds to call {@link #advance} again, if anything is pending. */
    public OptionalLong waitNanos() {
        return checks.isIdle() && unconfirmed.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(checks.waitNanos());
    }

    /**
     * Records the result of a check. Returns true if it is news, which {@link #advance} should
     * apply at once.
     */
    public boolean checked(PortChecks.InstanceCheck check, Result result, long nowNanos) {
        boolean isFresh = checks.end(check, result == Result.ACCEPTED || result == Result.STALLED);
        // A timeout says nothing about the port if this process was paused meanwhile.
        boolean wasPaused = nowNanos - check.startNanos() > 2 * PortChecks.TIMEOUT.toNanos();
        Result evidence = result == Result.NO_REPLY && wasPaused ? Result.LOCAL_ERROR : result;
        return ports.checked(Target.of(check.instance()), evidence, isFresh, nowNanos);
    }

    private Set<String> endStopped(long nowNanos) {
        long lastNanos = advancedNanos;
        advancedNanos = nowNanos;
        return unconfirmed.isEmpty()
                ? Set.of()
                : unconfirmed.endStopped(
                        ports.closed(nowNanos),
                        it -> isAlive(it, lastNanos),
                        peers() > 0 ? nowNanos - lastNanos : 0);
    }

    private boolean isAlive(Instance it, long sinceNanos) {
        Target target = Target.of(it);
        return it.canBeProbed() && !ports.isFailing(target)
                || checks.balancers().stream()
                        .anyMatch(
                                source -> source.balancer().hasSucceededSince(target, sinceNanos));
    }

    private void publish(Set<String> changed) {
        Set<String> services = new TreeSet<>(changed);
        List<Site> latest = links.sites(unconfirmed.sitesByNode());
        if (!latest.equals(sites) && !statesOf(latest).equals(statesOf(sites))) {
            services.addAll(listings.keySet());
            services.addAll(catalog.keys());
        }
        sites = latest;
        Map<String, SiteLink.State> states = new HashMap<>();
        sites.forEach(it -> states.put(it.name(), it.state()));

        for (String service : services) {
            List<Announcement> inDoubt = new ArrayList<>(unconfirmed.of(service));
            listings.getOrDefault(service, NOTHING).listed().stream()
                    .filter(it -> isInDoubt(it, states))
                    .forEach(inDoubt::add);
            inDoubt.removeIf(it -> !it.instance.canBeProbed());
            checked.compute(service, (key, old) -> inDoubt.isEmpty() ? null : inDoubt);
        }
        if (!checked.isEmpty() || !ports.isEmpty()) {
            ports.update(checked.values(), contacts());
            services.addAll(ports.takeChanges());
        }

        Map<String, CatalogSnapshot.Service> next = new HashMap<>();
        services.forEach(it -> next.put(it, service(it, states)));
        catalog = catalog.with(next, sites);
    }

    private static List<Map.Entry<String, SiteLink.State>> statesOf(List<Site> sites) {
        return sites.stream().map(it -> Map.entry(it.name(), it.state())).toList();
    }

    /**
     * Returns whether an instance could get calls, although its member cannot confirm that it runs.
     */
    private static boolean isInDoubt(Announcement it, Map<String, SiteLink.State> sites) {
        return Router.stateOf(it, true, isLinked(it, sites), Verdict.UNKNOWN).mayHaveStopped();
    }

    private static boolean isLinked(Announcement it, Map<String, SiteLink.State> sites) {
        return it.instance.site().isPresent()
                && sites.get(it.instance.site().get()) == SiteLink.State.LINKED;
    }

    private CatalogSnapshot.Service service(String name, Map<String, SiteLink.State> sites) {
        Listing listing = listings.getOrDefault(name, NOTHING);
        List<CatalogEntry> entries = new ArrayList<>(listing.listed().size());
        for (Announcement it : listing.listed()) {
            entries.add(entry(it, true, sites));
        }
        unconfirmed.of(name).forEach(it -> entries.add(entry(it, false, sites)));
        return new CatalogSnapshot.Service(entries, listing.copies());
    }

    private CatalogEntry entry(
            Announcement it, boolean isAnnounced, Map<String, SiteLink.State> sites) {
        boolean isChecked = (!isAnnounced || isInDoubt(it, sites)) && it.instance.canBeProbed();
        Verdict port = isChecked ? ports.verdict(Target.of(it.instance)) : Verdict.UNKNOWN;
        InstanceState state = Router.stateOf(it, isAnnounced, isLinked(it, sites), port);
        return it.entry(state, isAnnounced, port == Verdict.ANSWERING);
    }

    private static int countIfReplying(@Nullable Member member) {
        return member != null && member.status().isLive() && !member.isUnresponsive() ? 1 : 0;
    }

    private @Nullable Member self() {
        return self == null ? null : announcements.memberAt(self);
    }

    private int peers() {
        return replying - countIfReplying(self());
    }

    /** A client whose heartbeats reach a bridge shows that the network works, as a peer does. */
    private int contacts() {
        boolean hasClient =
                Stream.ofNullable(self())
                        .flatMap(it -> it.held().stream())
                        .anyMatch(
                                it ->
                                        it.holding() == Holding.ELSEWHERE
                                                && !it.isWithdrawn()
                                                && it.instance().site().isEmpty());
        return peers() + (hasClient ? 1 : 0);
    }
}
