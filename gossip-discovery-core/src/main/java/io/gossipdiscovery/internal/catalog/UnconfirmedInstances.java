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
 * Decides when an instance has gone.
 *
 * <p>An instance that has left or was deregistered is gone at once. One that merely loses the
 * member that registered it may still run, because the fault could concern only discovery. It
 * enters this table, whether its member has died, its registrar has left or its link node has
 * stopped. It leaves the table when it is registered again, or when one of these shows that it has
 * ended:
 *
 * <ul>
 *   <li>Its port is closed, see {@link PortCheckResults}.
 *   <li>A live member has registered another instance at its address.
 *   <li>It has shown no sign of life for {@link #EXPIRY}: its checks have failed or could not be
 *       made, and no call to it has succeeded.
 *   <li>It is an import that a working link still lacks after {@link #TAKEOVER}.
 * </ul>
 *
 * <p>Not thread-safe.
 */
public final class UnconfirmedInstances {
    /**
     * How long an instance stays without a sign of life. The time runs only while this node has
     * peers, so that a node that is cut off keeps everything.
     */
    public static final Duration EXPIRY = Duration.ofMinutes(10);

    /** How long another link node has to take over an import. It runs like {@link #EXPIRY}. */
    public static final Duration TAKEOVER = Duration.ofMinutes(3);

    /**
     * The maximum size of the table. While it is full, further instances are gone at once. External
     * instances may fill only half of it, because one member can leave many behind.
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

    /** A clock that stands still while this node has no peers. */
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

    /** Returns whether a link node has left an import of this site behind. */
    boolean hasImports(NodeId node, String site) {
        return rowsOf(byMember, node.address()).stream()
                .map(it -> it.last)
                .anyMatch(it -> it.node.equals(node) && it.instance.site().equals(Optional.of(site)));
    }

    /**
     * Adds the instances of a service that have lost their member, and drops those that have one.
     */
    void update(String service, List<Registration> before, RegistrationIndex.Listing now) {
        if (!now.copies().isEmpty()) {
            noteArrivals(Stream.concat(before.stream(), of(service).stream()), now.listed());
        }
        removeIf(rowsOf(byService, service), it -> !isUnconfirmed(it.last, now));
        for (Registration it : ListChange.between(before, now.listed()).before()) {
            if (isUnconfirmed(it, now) && size < (it.external == null ? MAX_ROWS : MAX_ROWS / 2)) {
                add(it);
            }
        }
    }

    /**
     * An external instance takes over an address only if it is new, because many of them may share
     * the address of a proxy. That is always so for imports through an ingress.
     */
    private void noteArrivals(Stream<Registration> known, List<Registration> listed) {
        Set<Instance.Key> keys = known.map(it -> it.instance.key()).collect(Collectors.toSet());
        listed.stream()
                .filter(it -> it.instance.site().isEmpty() && !keys.contains(it.instance.key()))
                .forEach(it -> taken.add(it.target));
    }

    /** Returns whether a registration has ended without a word about the instance itself. */
    private boolean isUnconfirmed(Registration last, RegistrationIndex.Listing now) {
        Member member = registrations.memberAt(last.node.address());
        if (last.external == null) {
            // The instance shares its process with the node. If that has left, or another one has
            // its address, the instance has ended.
            boolean isKnown = member != null && (member.isVisible() || member.status() == MemberStatus.LEFT);
            // One that is out of service gets no calls, but it still rules out a fallback.
            InstanceStatus status = last.instance.status();
            return !isKnown
                    && (status == InstanceStatus.UP || status == InstanceStatus.OUT_OF_SERVICE)
                    && last.instance.port() != 0;
        }
        boolean hasRegistrar =
                member != null && member.isVisible() && member.id().equals(last.node);
        // A registrar that gives up an instance which it cannot reach may have the faulty network
        // itself.
        boolean wasUnreachable = last.is(ExternalState.UNREACHABLE) && last.instance.canBeProbed();
        return (!hasRegistrar || wasUnreachable) && !now.copies().containsKey(last.instance.key());
    }

    /** Ends the instances whose address a replying member uses, and returns their services. */
    Set<String> endReplaced(Collection<@Nullable Member> changed) {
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

    /** Ends the instances of a service whose port is closed. */
    void endClosed(String service, Predicate<Registration> isClosed) {
        removeIf(rowsOf(byService, service), it -> isClosed.test(it.last));
    }

    /** Lets time pass during which this node has had peers. */
    void addConnectedTime(long nanos) {
        connectedNanos += nanos;
    }

    /**
     * Ends all instances that have expired or whose port is closed, and returns their services.
     *
     * @param isAlive whether an instance has shown a sign of life since the last call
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
                || connectedNanos - row.addedNanos >= TAKEOVER.toNanos()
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
