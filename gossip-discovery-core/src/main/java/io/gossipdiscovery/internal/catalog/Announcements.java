package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.HeldInstance;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What the live members announce now, by service. It remembers nothing about the past. Service
 * names are in lower case. Not thread-safe.
 */
final class Announcements {
    /** Of several copies of a held instance, the catalog lists the one that sorts first. */
    private static final Comparator<Announcement> RANK =
            Comparator.comparing((Announcement it) -> -heldOf(it).claim())
                    .thenComparing(it -> heldOf(it).isWithdrawn())
                    .thenComparing(it -> it.isSuspect)
                    .thenComparing(it -> heldOf(it).holding())
                    .thenComparing(it -> it.node);

    private final Map<Address, Member> members = new HashMap<>();
    private final Map<String, SortedMap<NodeId, List<Announcement>>> byService = new HashMap<>();

    /**
     * The announcements of one service.
     *
     * @param listed the instances that members run, sorted by node, and then the held ones, sorted
     *     by key
     * @param copies all copies and withdrawals of each held instance, the winner first
     */
    record Listing(List<Announcement> listed, Map<Instance.Key, List<Announcement>> copies) {}

    /** Returns the member at an address, whatever its status, or null if there is none. */
    @Nullable Member memberAt(Address address) {
        return members.get(address);
    }

    Collection<Member> members() {
        return members.values();
    }

    /**
     * Replaces the member at an address, and returns the services whose announcements have changed.
     *
     * @param member null if the member was forgotten
     */
    Set<String> replace(Address address, @Nullable Member member) {
        Member old = member == null ? members.remove(address) : members.put(address, member);
        Map<String, List<Announcement>> before = announcedBy(old);
        Map<String, List<Announcement>> after = announcedBy(member);
        Set<String> changed = new TreeSet<>(before.keySet());
        changed.addAll(after.keySet());
        changed.removeIf(it -> Objects.equals(before.get(it), after.get(it)));
        for (String service : changed) {
            var byNode = byService.computeIfAbsent(service, any -> new TreeMap<>());
            if (old != null) {
                byNode.remove(old.id());
            }
            if (member != null && after.containsKey(service)) {
                byNode.put(member.id(), List.copyOf(after.get(service)));
            }
            if (byNode.isEmpty()) {
                byService.remove(service);
            }
        }
        return changed;
    }

    private static Map<String, List<Announcement>> announcedBy(@Nullable Member member) {
        if (member == null || !member.isVisible()) {
            return Map.of();
        }
        Map<String, List<Announcement>> all = new HashMap<>();
        member.instances().forEach(it -> add(all, new Announcement(member, it, null)));
        member.held().forEach(it -> add(all, new Announcement(member, it.instance(), it)));
        return all;
    }

    private static void add(Map<String, List<Announcement>> all, Announcement it) {
        all.computeIfAbsent(it.instance.key().service(), any -> new ArrayList<>()).add(it);
    }

    Listing listing(String service) {
        List<Announcement> listed = new ArrayList<>();
        Map<Instance.Key, List<Announcement>> copies = new TreeMap<>(HeldInstance.ORDER);
        var byNode = byService.get(service);
        for (List<Announcement> ofNode :
                byNode == null ? List.<List<Announcement>>of() : byNode.values()) {
            for (Announcement it : ofNode) {
                if (it.held == null) {
                    listed.add(it);
                } else {
                    copies.computeIfAbsent(it.instance.key(), any -> new ArrayList<>(1)).add(it);
                }
            }
        }
        if (!copies.isEmpty()) {
            addHeld(listed, copies.values());
        }
        return new Listing(listed, copies);
    }

    /** An instance that a member runs itself hides a held one with its id or its address. */
    private static void addHeld(List<Announcement> own, Collection<List<Announcement>> copies) {
        Set<Object> taken = new HashSet<>();
        for (Announcement it : own) {
            taken.add(it.instance.key());
            taken.add(Target.of(it.instance));
        }
        for (List<Announcement> all : copies) {
            all.sort(RANK);
            Instance it = all.get(0).instance;
            boolean isHidden =
                    taken.contains(it.key())
                            || it.site().isEmpty()
                                    && it.port() != 0
                                    && taken.contains(Target.of(it));
            if (!isHidden && !heldOf(all.get(0)).isWithdrawn()) {
                own.add(all.get(0));
            }
        }
    }

    private static HeldInstance heldOf(Announcement copy) {
        return Objects.requireNonNull(copy.held);
    }
}
