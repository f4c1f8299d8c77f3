package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.common.ListChange;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides when an instance has gone.
 *
 * <p>An instance that has left or was withdrawn is gone at once. One that merely loses the member
 * that announced it may still run, because the fault could concern only discovery. It enters this
 * table, whether its member has died, its holder has left or its link node has stopped. It leaves
 * the table when it is announced again, or when one of these shows that it has ended:
 *
 * <ul>
 *   <li>Its port is closed, see {@link CheckedPorts}.
 *   <li>A live member announces another instance at its address.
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
     * The maximum size of the table. While it is full, further instances are gone at once. Held
     * instances may fill only half of it, because one member can leave many behind.
     */
    static final int MAX_ROWS = 32_768;

    private final Announcements announcements;
    private final SiteLinks links;

    /** The rows by service, oldest first. No list is empty. */
    private final Map<String, List<Row>> rows = new TreeMap<>();

    private int size;

    /** Whether rows were added since the addresses of all members were last compared with them. */
    private boolean hasNewRows;

    /** The addresses that other instances have taken during the current update. */
    private Set<Target> used = new HashSet<>();

    /** A clock that stands still while this node has no peers. */
    private long connectedNanos;

    /**
     * An instance that nobody announces any more. Its times are those of {@link #connectedNanos}.
     */
    private static final class Row {
        final Announcement last;
        final Target target;
        final long addedNanos;
        long aliveNanos;

        Row(Announcement last, long nowNanos) {
            this.last = last;
            this.target = Target.of(last.instance);
            this.addedNanos = nowNanos;
            this.aliveNanos = nowNanos;
        }
    }

    UnconfirmedInstances(Announcements announcements, SiteLinks links) {
        this.announcements = announcements;
        this.links = links;
    }

    /** Returns the last announcements of the unconfirmed instances of a service, oldest first. */
    List<Announcement> of(String service) {
        List<Row> ofService = rows.get(service);
        return ofService == null ? List.of() : ofService.stream().map(it -> it.last).toList();
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** Returns the services of the instances that a member at one of these addresses announced. */
    List<String> servicesFrom(Set<Address> addresses) {
        return rows.entrySet().stream()
                .filter(
                        it ->
                                it.getValue().stream()
                                        .anyMatch(
                                                row -> addresses.contains(row.last.node.address())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the sites of the unconfirmed imports, by the link node that announced them. */
    Map<NodeId, Set<String>> sitesByNode() {
        Map<NodeId, Set<String>> sites = new HashMap<>();
        for (List<Row> ofService : rows.values()) {
            for (Row row : ofService) {
                row.last
                        .instance
                        .site()
                        .ifPresent(
                                it ->
                                        sites.computeIfAbsent(row.last.node, any -> new HashSet<>())
                                                .add(it));
            }
        }
        return sites;
    }

    /**
     * Adds the instances of a service that have lost their member, and drops those that have one.
     */
    void update(String service, List<Announcement> before, Announcements.Listing now) {
        List<Row> next = new ArrayList<>(rows.getOrDefault(service, List.of()));
        size -= next.size();
        if (!now.copies().isEmpty()) {
            noteArrivals(
                    Stream.concat(before.stream(), next.stream().map(it -> it.last)), now.listed());
        }
        next.removeIf(it -> !isUnconfirmed(it.last, now));
        for (Announcement it : ListChange.between(before, now.listed()).before()) {
            int limit = it.held == null ? MAX_ROWS : MAX_ROWS / 2;
            if (isUnconfirmed(it, now) && size + next.size() < limit) {
                next.add(new Row(it, connectedNanos));
                hasNewRows = true;
            }
        }
        size += next.size();
        rows.compute(service, (key, old) -> next.isEmpty() ? null : next);
    }

    /**
     * A held instance takes over an address only if it is new, because many of them may share the
     * address of a proxy. That is always so for imports through an ingress.
     */
    private void noteArrivals(Stream<Announcement> known, List<Announcement> listed) {
        Set<Instance.Key> keys = known.map(it -> it.instance.key()).collect(Collectors.toSet());
        listed.stream()
                .filter(it -> it.instance.site().isEmpty() && !keys.contains(it.instance.key()))
                .forEach(it -> used.add(Target.of(it.instance)));
    }

    /** Returns whether an announcement has ended without a word about the instance itself. */
    private boolean isUnconfirmed(Announcement last, Announcements.Listing now) {
        Member member = announcements.memberAt(last.node.address());
        if (last.held == null) {
            // The instance shares its process with the node. If that has left, or another one has
            // its address, the instance has ended.
            boolean isKnown =
                    member != null && (member.isVisible() || member.status() == MemberStatus.LEFT);
            // One that is out of service gets no calls, but it still rules out a fallback.
            InstanceStatus status = last.instance.status();
            return !isKnown
                    && (status == InstanceStatus.UP || status == InstanceStatus.OUT_OF_SERVICE)
                    && last.instance.port() != 0;
        }
        boolean hasHolder = member != null && member.isVisible() && member.id().equals(last.node);
        // A holder that gives up an instance which it cannot reach may have the faulty network
        // itself.
        boolean wasDoubted = last.is(Holding.UNREACHABLE) && last.instance.canBeProbed();
        return (!hasHolder || wasDoubted) && !now.copies().containsKey(last.instance.key());
    }

    /** Ends the instances whose address a replying member uses, and returns their services. */
    Set<String> endReplaced(Collection<@Nullable Member> changed) {
        Collection<? extends @Nullable Member> members = changed;
        if (hasNewRows) {
            members = announcements.members();
        }
        for (Member member : members) {
            if (!isEmpty()
                    && member != null
                    && member.status().isLive()
                    && !member.isUnresponsive()) {
                used.add(new Target(member.id().address().host(), member.id().address().port()));
                member.instances().forEach(it -> used.add(Target.of(it)));
            }
        }
        Set<String> services = endIf(row -> row.target.port() != 0 && used.contains(row.target));
        hasNewRows = false;
        used = new HashSet<>();
        return services;
    }

    /**
     * Ends the instances that have expired or whose port is closed, and returns their services.
     *
     * @param isAlive whether an instance has shown a sign of life since the last call
     * @param connectedNanos for how long this node has had peers since the last call
     */
    Set<String> endStopped(Set<Target> closed, Predicate<Instance> isAlive, long connectedNanos) {
        this.connectedNanos += connectedNanos;
        return endIf(
                row -> {
                    if (isAlive.test(row.last.instance)) {
                        row.aliveNanos = this.connectedNanos;
                    }
                    return closed.contains(row.target) && row.last.instance.canBeProbed()
                            || hasExpired(row);
                });
    }

    private boolean hasExpired(Row row) {
        return connectedNanos - row.aliveNanos >= EXPIRY.toNanos()
                || connectedNanos - row.addedNanos >= TAKEOVER.toNanos()
                        && row.last
                                .instance
                                .site()
                                .filter(it -> links.isTakenOver(row.last.node, it))
                                .isPresent();
    }

    private Set<String> endIf(Predicate<Row> hasEnded) {
        Set<String> changed = new HashSet<>();
        rows.forEach(
                (service, ofService) -> {
                    int before = ofService.size();
                    if (ofService.removeIf(hasEnded)) {
                        size -= before - ofService.size();
                        changed.add(service);
                    }
                });
        rows.values().removeIf(List::isEmpty);
        return changed;
    }
}
