package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.internal.common.ListChange;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.ExternalInstance;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the live members have registered, by service. It remembers nothing about the past. Service
 * names are in lower case. Not thread-safe.
 */
final class RegistrationIndex {
    /**
     * The order of precedence if several nodes register the same external instance, with the highest version first. The
     * catalog lists only the first registration.
     */
    private static final Comparator<Registration> RANK = Comparator.comparing(
                    (Registration it) -> -externalOf(it).version())
            .thenComparing(it -> externalOf(it).isDeregistered())
            .thenComparing(it -> it.isSuspect)
            .thenComparing(it -> externalOf(it).state())
            .thenComparing(it -> it.node);

    private final Map<Address, Member> members = new HashMap<>();

    /** The registrations of each service, sorted by node. No list is empty. */
    private final Map<String, List<Registration>> byService = new HashMap<>();

    /** Reference counts of the addresses that responsive members use, either for gossip or for their own instances. */
    private final Map<Target, Integer> addressesInUse = new HashMap<>();

    /**
     * The registrations of one service.
     *
     * @param listed the instances that members run, sorted by node, and then the external ones, sorted by key
     * @param copies the registrations and tombstones of each external instance by different nodes, in order of
     *     precedence
     */
    record Listing(List<Registration> listed, Map<Instance.Key, List<Registration>> copies) {}

    /** Returns the member at an address, whatever its status, or null if there is none. */
    @Nullable
    Member memberAt(Address address) {
        return members.get(address);
    }

    Collection<Member> members() {
        return members.values();
    }

    boolean isInUse(Target address) {
        return addressesInUse.containsKey(address);
    }

    static boolean isReplying(@Nullable Member member) {
        return member != null && member.status().isLive() && !member.isUnresponsive();
    }

    /**
     * Returns the gossip address of a member and the addresses of its own instances, or an empty list if the member is
     * not live and responsive.
     */
    static List<Target> addressesOf(@Nullable Member member) {
        List<Target> all = new ArrayList<>();
        if (member != null && isReplying(member)) {
            all.add(new Target(
                    member.id().address().host(), member.id().address().port()));
            member.instances().forEach(it -> all.add(Target.of(it)));
        }
        return all;
    }

    /**
     * Replaces the member at an address, and returns the services whose registrations may have
     * changed.
     *
     * @param member null if the member was forgotten
     */
    Set<String> replace(Address address, @Nullable Member member) {
        Member old = member == null ? members.remove(address) : members.put(address, member);
        addressesOf(member).forEach(it -> addressesInUse.merge(it, 1, Integer::sum));
        addressesOf(old).forEach(it -> addressesInUse.computeIfPresent(it, (key, n) -> n == 1 ? null : n - 1));
        Member was = old != null && old.isVisible() ? old : null;
        Member is = member != null && member.isVisible() ? member : null;
        Map<String, List<Registration>> changed = new TreeMap<>();
        differing(was, is).forEach(it -> changed.put(it.key().service(), new ArrayList<>()));
        if (is != null) {
            is.instances().forEach(it -> add(changed, is, it, null));
            is.externalInstances().forEach(it -> add(changed, is, it.instance(), it));
        }
        changed.forEach((service, latest) -> replace(service, address, latest));
        return changed.keySet();
    }

    /** Returns the instances whose registrations may differ between two versions of a member. */
    private static List<Instance> differing(@Nullable Member was, @Nullable Member is) {
        List<Instance> all = new ArrayList<>();
        if (was != null && is != null && Registration.isSameState(was, is)) {
            var own = ListChange.between(was.instances(), is.instances());
            var external = ListChange.between(was.externalInstances(), is.externalInstances());
            addAll(all, own.before(), external.before());
            addAll(all, own.after(), external.after());
        } else {
            Stream.of(was, is)
                    .filter(Objects::nonNull)
                    .forEach(it -> addAll(all, it.instances(), it.externalInstances()));
        }
        return all;
    }

    private static void addAll(List<Instance> all, List<Instance> own, List<ExternalInstance> external) {
        all.addAll(own);
        external.forEach(it -> all.add(it.instance()));
    }

    private static void add(
            Map<String, List<Registration>> changed,
            Member member,
            Instance instance,
            @Nullable ExternalInstance external) {
        List<Registration> ofService = changed.get(instance.key().service());
        if (ofService != null) {
            ofService.add(new Registration(member, instance, external));
        }
    }

    private void replace(String service, Address address, List<Registration> latest) {
        List<Registration> all = byService.computeIfAbsent(service, any -> new ArrayList<>());
        all.removeIf(it -> it.node.address().equals(address));
        if (!latest.isEmpty()) {
            int missing = Collections.binarySearch(all, latest.get(0), Comparator.comparing(it -> it.node));
            all.addAll(-missing - 1, latest);
        } else if (all.isEmpty()) {
            byService.remove(service);
        }
    }

    Listing listing(String service) {
        List<Registration> all = byService.getOrDefault(service, List.of());
        List<Registration> listed = new ArrayList<>(all.size());
        Map<Instance.Key, List<Registration>> copies = new TreeMap<>(ExternalInstance.ORDER);
        for (Registration it : all) {
            if (it.external == null) {
                listed.add(it);
            } else {
                copies.computeIfAbsent(it.instance.key(), any -> new ArrayList<>(1))
                        .add(it);
            }
        }
        if (!copies.isEmpty()) {
            addExternal(listed, copies.values());
        }
        return new Listing(listed, copies);
    }

    /**
     * Appends the registration with the highest precedence of each external instance to the list. An external instance
     * is omitted if it is deregistered, or if a member runs an instance with the same id or address.
     */
    private static void addExternal(List<Registration> own, Collection<List<Registration>> copies) {
        Set<Object> taken = new HashSet<>();
        for (Registration it : own) {
            taken.add(it.instance.key());
            taken.add(it.target);
        }
        for (List<Registration> all : copies) {
            all.sort(RANK);
            Instance it = all.get(0).instance;
            boolean isHidden =
                    taken.contains(it.key()) || it.site().isEmpty() && it.port() != 0 && taken.contains(Target.of(it));
            if (!isHidden && !externalOf(all.get(0)).isDeregistered()) {
                own.add(all.get(0));
            }
        }
    }

    private static ExternalInstance externalOf(Registration copy) {
        return Objects.requireNonNull(copy.external);
    }
}
