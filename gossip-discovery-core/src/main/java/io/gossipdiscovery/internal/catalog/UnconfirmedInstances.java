package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.internal.common.ListChange;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks unconfirmed instances, and decides when to remove them from the catalog.
 *
 * <p>An instance that shuts down or is deregistered is removed immediately. An instance becomes <em>unconfirmed</em> if
 * only the node that registered it disappears: its own node dies, or its registrar or link node stops. It may still be
 * running, because the failure may affect only discovery. It stays unconfirmed until it is registered again, or is
 * removed for one of these reasons:
 *
 * <ul>
 *   <li>Its port is closed, see {@link PortCheckResults}.
 *   <li>A live member has registered another instance at its address.
 *   <li>Neither a port check nor a call has succeeded for {@link #EXPIRY}.
 *   <li>It was imported from another site, and the link node that has taken over has not imported it within
 *       {@link #LINK_TAKEOVER_TIMEOUT}.
 * </ul>
 *
 * <p>Not thread-safe.
 */
public final class UnconfirmedInstances {
    /**
     * How long an unconfirmed instance is kept without a successful port check or call. Only time during which this
     * node has peers counts, so that nothing expires on an isolated node.
     */
    public static final Duration EXPIRY = Duration.ofMinutes(10);

    /**
     * How long another link node has to import an instance again after the original link node has gone. Only time
     * during which this node has peers counts.
     */
    public static final Duration LINK_TAKEOVER_TIMEOUT = Duration.ofMinutes(3);

    /**
     * The maximum number of unconfirmed instances. Further ones are removed from the catalog immediately. External
     * instances are accepted only while the table is less than half full, because a single member can register
     * thousands of them.
     */
    static final int MAX_ROWS = 32_768;

    private final RegistrationIndex registrations;
    private final SiteLinks links;

    // Invariants, which hold after each update:
    // - Each row is in all three indexes, and size is the number of rows, at most MAX_ROWS.
    // - The lists are sorted by age, and none is empty.
    // - A member's own instance has a row only while no visible member is at that member's address.
    // - An external instance has a row only while no live member has a copy of it.
    private final Map<String, List<Row>> byService = new TreeMap<>();
    private final Map<Target, List<Row>> byTarget = new HashMap<>();
    private final Map<Address, List<Row>> byMember = new HashMap<>();

    private int size;

    /** The addresses that other instances have taken during the current update. */
    private List<Target> taken = new ArrayList<>();

    /** The total time during which this node has had peers. Expiry is measured on this clock. */
    private long connectedNanos;

    /** An instance without a live registration. Its times are those of {@link #connectedNanos}. */
    private static final class Row {
        final Registration last;
        final long addedNanos;
        long aliveNanos;

        Row(Registration last, long nowNanos) {
            this.last = last;
            this.addedNanos = nowNanos;
            this.aliveNanos = nowNanos;
        }
    }

    UnconfirmedInstances(RegistrationIndex registrations, SiteLinks links) {
        this.registrations = registrations;
        this.links = links;
    }

    /** Returns the last registrations of the unconfirmed instances of a service, oldest first. */
    List<Registration> of(String service) {
        List<Row> rows = byService.get(service);
        return rows == null ? List.of() : rows.stream().map(it -> it.last).toList();
    }

    boolean isEmpty() {
        return size == 0;
    }

    boolean hasInstanceAt(Target address) {
        return byTarget.containsKey(address);
    }

    /** Returns the services of the instances that a member at this address registered. */
    List<String> servicesFrom(Address member) {
        return rowsOf(byMember, member).stream().map(it -> it.last.service()).toList();
    }

    /** Returns whether any unconfirmed instance was imported from the given site by the given link node. */
    boolean hasImports(NodeId node, String site) {
        return rowsOf(byMember, node.address()).stream()
                .map(it -> it.last)
                .anyMatch(it -> it.node.equals(node) && it.instance.site().equals(Optional.of(site)));
    }

    /**
     * Marks the instances of a service as unconfirmed if the member that registered them has gone, and stops tracking
     * those that are no longer unconfirmed.
     */
    void update(String service, List<Registration> before, RegistrationIndex.Listing now) {
        if (!now.copies().isEmpty()) {
            recordAddressesOfNewInstances(Stream.concat(before.stream(), of(service).stream()), now.listed());
        }
        removeIf(rowsOf(byService, service), it -> !isUnconfirmed(it.last, now));
        for (Registration it : ListChange.between(before, now.listed()).before()) {
            if (isUnconfirmed(it, now) && size < (it.external == null ? MAX_ROWS : MAX_ROWS / 2)) {
                add(it);
            }
        }
    }

    /**
     * Records the addresses of newly registered instances, which replace any unconfirmed instances at those addresses.
     * Instances that were already known are skipped, because several external instances may share the address of a
     * proxy. Imported instances are skipped too, because they may share the address of an ingress.
     */
    private void recordAddressesOfNewInstances(Stream<Registration> known, List<Registration> listed) {
        Set<Instance.Key> keys = known.map(it -> it.instance.key()).collect(Collectors.toSet());
        listed.stream()
                .filter(it -> it.instance.site().isEmpty() && !keys.contains(it.instance.key()))
                .forEach(it -> taken.add(it.target));
    }

    /**
     * Returns whether an instance may still run although its registration has disappeared, so that it is kept as
     * unconfirmed. For example, its own node was declared dead, or the agent or link node that registered it has gone.
     */
    private boolean isUnconfirmed(Registration last, RegistrationIndex.Listing now) {
        Member member = registrations.memberAt(last.node.address());
        if (last.external == null) {
            // The instance runs in the same process as its node. If the node has left, or a live node is at its
            // address, there is no doubt about whether the instance still runs.
            boolean isKnown = member != null && (member.isVisible() || member.status() == MemberStatus.LEFT);
            // An OUT_OF_SERVICE instance gets no calls, but is kept because it prevents the use of the fallback
            // address, which could route calls to it.
            InstanceStatus status = last.instance.status();
            return !isKnown
                    && (status == InstanceStatus.UP || status == InstanceStatus.OUT_OF_SERVICE)
                    && last.instance.port() != 0;
        }
        boolean hasRegistrar =
                member != null && member.isVisible() && member.id().equals(last.node);
        // Keep an instance that its registrar has released as unreachable, because the registrar's own network may be
        // at fault.
        boolean wasUnreachable = last.is(ExternalState.UNREACHABLE) && last.instance.canBeProbed();
        return (!hasRegistrar || wasUnreachable) && !now.copies().containsKey(last.instance.key());
    }

    /**
     * Removes the unconfirmed instances whose address is now used by a responsive member or a newly registered
     * instance, and returns the affected services.
     */
    Set<String> removeReplaced(Collection<@Nullable Member> changed) {
        Set<String> services = new HashSet<>();
        if (!isEmpty()) {
            changed.forEach(it -> taken.addAll(RegistrationIndex.addressesOf(it)));
            for (Target it : taken) {
                services.addAll(removeIf(rowsOf(byTarget, it), any -> it.port() != 0));
            }
        }
        taken = new ArrayList<>();
        return services;
    }

    /** Removes a service's unconfirmed instances whose ports are closed. */
    void removeIfPortClosed(String service, Predicate<Registration> isClosed) {
        removeIf(rowsOf(byService, service), it -> isClosed.test(it.last));
    }

    /** Advances the expiry clock by a period during which this node has had peers. */
    void addConnectedTime(long nanos) {
        connectedNanos += nanos;
    }

    /**
     * Removes all unconfirmed instances that have expired or whose port is closed, and returns the affected services.
     *
     * @param isAlive tests whether an instance has shown a sign of life since the previous sweep, which resets its
     *     expiry time
     */
    Set<String> sweep(Predicate<Registration> isClosed, Predicate<Registration> isAlive) {
        List<Row> ended = new ArrayList<>();
        for (List<Row> rows : byService.values()) {
            for (Row row : rows) {
                if (isAlive.test(row.last)) {
                    row.aliveNanos = connectedNanos;
                }
                if (isClosed.test(row.last) || hasExpired(row)) {
                    ended.add(row);
                }
            }
        }
        return removeIf(ended, any -> true);
    }

    private boolean hasExpired(Row row) {
        Optional<String> site = row.last.instance.site();
        return connectedNanos - row.aliveNanos >= EXPIRY.toNanos()
                || connectedNanos - row.addedNanos >= LINK_TAKEOVER_TIMEOUT.toNanos()
                        && site.isPresent()
                        && links.isTakenOver(row.last.node, site.get());
    }

    private void add(Registration it) {
        it.isUnconfirmed = true;
        Row row = new Row(it, connectedNanos);
        byService.computeIfAbsent(it.service(), any -> new ArrayList<>()).add(row);
        byTarget.computeIfAbsent(it.target, any -> new ArrayList<>(1)).add(row);
        byMember.computeIfAbsent(it.node.address(), any -> new ArrayList<>(1)).add(row);
        size++;
        if (registrations.isInUse(it.target)) {
            taken.add(it.target);
        }
    }

    /** Removes those of the given rows that have ended, and returns their services. */
    private Set<String> removeIf(List<Row> rows, Predicate<Row> hasEnded) {
        if (rows.isEmpty()) {
            return Set.of();
        }
        Set<String> services = new HashSet<>();
        for (Row row : rows.stream().filter(hasEnded).toList()) {
            remove(byService, row.last.service(), row);
            remove(byTarget, row.last.target, row);
            remove(byMember, row.last.node.address(), row);
            size--;
            services.add(row.last.service());
        }
        return services;
    }

    private static <K> List<Row> rowsOf(Map<K, List<Row>> index, K key) {
        return index.getOrDefault(key, List.of());
    }

    private static <K> void remove(Map<K, List<Row>> index, K key, Row row) {
        index.computeIfPresent(key, (any, rows) -> rows.remove(row) && rows.isEmpty() ? null : rows);
    }
}
