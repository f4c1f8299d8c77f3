package io.gossipdiscovery.internal.swim.membership;

import static io.gossipdiscovery.internal.config.Setting.FORGET_AFTER;

import io.gossipdiscovery.internal.common.LruMap;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The members that were removed from the member list although they did not leave gracefully. They
 * may still be running behind a network partition, so this node keeps trying to reach them.
 *
 * <p>Entries do not expire, because they may be the only way to find the other side of the
 * partition again. At first, this node accepts any node that answers at a former member's address.
 * Once an entry is older than {@code Setting.FORGET_AFTER}, it accepts only the original process,
 * because the address may now belong to another cluster.
 */
public final class FormerMembers {
    /** Maximum number of former members. At the limit, the oldest one is dropped. */
    static final int CAPACITY = 1_024;

    private record Entry(NodeId id, long removedNanos) {}

    private final SwimContext context;
    private final Map<Address, Entry> byAddress = new LruMap<>(CAPACITY);

    FormerMembers(SwimContext context) {
        this.context = context;
    }

    /** Adds a member in place of an earlier one at the same address. */
    public void add(NodeId member) {
        byAddress.put(member.address(), new Entry(member, context.now()));
    }

    /** Forgets the former member at an address, because a node has been found there. */
    public void remove(Address address) {
        byAddress.remove(address);
    }

    /**
     * Forgets the former member at an address where another process answers, but only if the
     * address {@linkplain #mayBeReused may be reused}. Until then, the answer could come from a
     * member whose key is being changed, or be forged in order to prolong a partition.
     */
    public void strangerAnswered(Address address) {
        if (mayBeReused(address)) {
            remove(address);
        }
    }

    public boolean isEmpty() {
        return byAddress.isEmpty();
    }

    /** Returns a copy of the ids of all former members. */
    public List<NodeId> ids() {
        List<NodeId> ids = new ArrayList<>();
        byAddress.values().forEach(entry -> ids.add(entry.id()));
        return ids;
    }

    /**
     * Returns whether the member at this address was removed so long ago that the address may have
     * been reassigned. A new process there is then assumed not to belong to this cluster.
     */
    public boolean mayBeReused(Address address) {
        Entry entry = byAddress.get(address);
        long limitNanos = context.config().nanos(FORGET_AFTER);
        return entry != null && context.now() - entry.removedNanos() >= limitNanos;
    }
}
