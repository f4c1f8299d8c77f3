package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The members that the application sees, with this node first. Changes are applied incrementally, and the list is built
 * lazily. Thread-safe.
 */
final class PublishedMembers {
    private final Map<Address, Member> byAddress = new LinkedHashMap<>();
    private final Map<Address, Member> withProblems = new LinkedHashMap<>();
    private final Map<MemberStatus, Integer> counts = new EnumMap<>(MemberStatus.class);
    private final Map<Address, NodeId> dead = new LinkedHashMap<>();
    private @Nullable List<Member> list;

    synchronized void replaceAll(List<Member> latest) {
        byAddress.clear();
        withProblems.clear();
        dead.clear();
        counts.clear();
        latest.forEach(it -> set(it.id().address(), it));
    }

    synchronized void apply(Map<Address, @Nullable Member> changes) {
        changes.forEach(this::set);
    }

    private void set(Address address, @Nullable Member member) {
        boolean hasProblems = member != null && !member.problems().isEmpty();
        at(address).ifPresent(old -> counts.merge(old.status(), -1, Integer::sum));
        if (member != null) {
            counts.merge(member.status(), 1, Integer::sum);
        }
        byAddress.compute(address, (key, old) -> member);
        withProblems.compute(address, (key, old) -> hasProblems ? member : null);
        dead.compute(
                address, (key, old) -> member != null && member.status() == MemberStatus.DEAD ? member.id() : null);
        list = null;
    }

    /** Returns the same list object until a member changes. */
    synchronized List<Member> list() {
        if (list == null) {
            list = List.copyOf(byAddress.values());
        }
        return list;
    }

    synchronized Optional<Member> at(Address address) {
        return Optional.ofNullable(byAddress.get(address));
    }

    synchronized int count(MemberStatus status) {
        return counts.getOrDefault(status, 0);
    }

    synchronized List<NodeId> dead() {
        return List.copyOf(dead.values());
    }

    synchronized List<Member> withProblems() {
        return List.copyOf(withProblems.values());
    }
}
