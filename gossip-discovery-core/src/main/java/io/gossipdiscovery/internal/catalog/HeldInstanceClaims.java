package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.HeldInstance;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;

import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Tracks the instances that one node announces or has withdrawn on behalf of other processes. It
 * assigns each a claim, the version number that resolves conflicts between nodes. The mutating
 * methods return whether anything changed. This class has no clock and is not thread-safe.
 */
public final class HeldInstanceClaims {
    /** How long a withdrawal is announced. By then it has reached every connected node. */
    public static final Duration WITHDRAWAL_TIME = Duration.ofMinutes(2);

    private final ToIntFunction<HeldInstance> size;

    private PSortedMap<Instance.Key, HeldInstance> byKey = TreePMap.empty(HeldInstance.ORDER);

    /** The time at which this node withdrew each instance, by instance key, oldest first. */
    private final Map<Instance.Key, Long> withdrawnNanos = new LinkedHashMap<>();

    private int heldBytes;
    private int withdrawnBytes;

    /**
     * Creates a tracker without any instances.
     *
     * @param size returns the bytes that an instance adds to the node's metadata
     */
    public HeldInstanceClaims(ToIntFunction<HeldInstance> size) {
        this.size = size;
    }

    /**
     * Returns the records to publish in this node's metadata: one for each instance that it
     * announces for another process, and one for each that it has recently withdrawn. The result is
     * immutable, and is not a copy.
     */
    public Collection<HeldInstance> announced() {
        return byKey.values();
    }

    /**
     * Returns the instance that this node announces under the key, or empty if there is none, it
     * has been withdrawn, or another node has changed it.
     */
    public Optional<Instance> get(Instance.Key key, CatalogSnapshot catalog, NodeId self) {
        return Optional.ofNullable(byKey.get(key))
                .filter(it -> !it.isWithdrawn() && !isOutdated(it, catalog, self))
                .map(HeldInstance::instance);
    }

    /**
     * Starts announcing an instance on behalf of another process. Its version number is increased
     * only if that is needed to override a different announcement with the same key.
     *
     * @throws IllegalArgumentException if this node would announce too many instances or bytes
     */
    public boolean hold(Instance instance, Holding holding, CatalogSnapshot catalog, NodeId self) {
        HeldInstance mine = byKey.get(instance.key());
        HeldInstance theirs = catalog.heldByOthers(instance.key(), self);
        long claim = Math.max(neededClaim(instance, mine), neededClaim(instance, theirs));
        HeldInstance next = new HeldInstance(instance, holding, claim, false);
        if (next.equals(mine)) {
            return false;
        }
        boolean isReplaced = mine != null && !mine.isWithdrawn();
        int count = byKey.size() - withdrawnNanos.size();
        int added = isReplaced ? 0 : 1;
        int bytes =
                heldBytes
                        + size.applyAsInt(next)
                        - (mine != null && isReplaced ? size.applyAsInt(mine) : 0);
        Limits.check("the list of held instances", count + added, "entries", Limits.HELD_INSTANCES);
        Limits.check(
                "the list of held instances",
                bytes,
                "bytes",
                isReplaced ? Limits.HELD_BYTES : Limits.FULL_HELD_BYTES);
        remove(instance.key());
        byKey = byKey.plus(instance.key(), next);
        heldBytes = bytes;
        dropOldestWithdrawals();
        return true;
    }

    /**
     * Returns the version number ("claim") with which to announce an instance. An unchanged
     * instance keeps the number of the earlier announcement. A changed or previously withdrawn
     * instance needs a higher number, so that it overrides that announcement.
     */
    private static long neededClaim(Instance instance, @Nullable HeldInstance earlier) {
        if (earlier == null) {
            return 1;
        }
        boolean isEqual = !earlier.isWithdrawn() && earlier.instance().equals(instance);
        return isEqual ? earlier.claim() : above(earlier.claim());
    }

    private static long above(long claim) {
        return Math.min(HeldInstance.MAX_CLAIM, claim + 1);
    }

    /**
     * Stops announcing an instance from this node. Unlike {@link #withdraw}, which removes the
     * instance from all catalogs, this does not affect other nodes that announce it. Does nothing
     * if this node has already withdrawn the instance.
     */
    public boolean release(Instance.Key key) {
        return !withdrawnNanos.containsKey(key) && remove(key);
    }

    /**
     * Marks the instance as withdrawn, which removes it from the catalogs of all nodes. This works
     * even if this node does not know the instance. Returns whether anything changed.
     */
    public boolean withdraw(Instance.Key key, CatalogSnapshot catalog, NodeId self, long nowNanos) {
        HeldInstance best = byKey.get(key);
        HeldInstance theirs = catalog.heldByOthers(key, self);
        if (best == null
                || theirs != null && theirs.claim() >= best.claim() && !theirs.isWithdrawn()) {
            best = theirs;
        }
        if (best == null) {
            Instance unknown = Instance.of(key.service(), key.id(), "unknown", 0);
            if (key.site().isPresent()) {
                unknown =
                        unknown.withRemote(new Instance.Remote(key.site().get(), false, false, 0));
            }
            best = new HeldInstance(unknown, Holding.ELSEWHERE, 0, false);
        }
        if (best.isWithdrawn()) {
            return false;
        }
        Instance bare = best.instance().withMetadata(Map.of());
        HeldInstance withdrawal = new HeldInstance(bare, best.holding(), above(best.claim()), true);
        remove(key);
        byKey = byKey.plus(key, withdrawal);
        withdrawnNanos.put(key, nowNanos);
        withdrawnBytes += size.applyAsInt(withdrawal);
        dropOldestWithdrawals();
        return true;
    }

    /**
     * Drops each of this node's announcements and withdrawals that is outdated, because another
     * node has published a higher version number for the same instance. Returns whether any was
     * dropped.
     */
    public boolean dropOutdated(CatalogSnapshot catalog, NodeId self) {
        boolean isChanged = false;
        for (HeldInstance mine : announced()) {
            if (isOutdated(mine, catalog, self)) {
                isChanged |= remove(mine.key());
            }
        }
        return isChanged;
    }

    private static boolean isOutdated(HeldInstance mine, CatalogSnapshot catalog, NodeId self) {
        HeldInstance theirs = catalog.heldByOthers(mine.key(), self);
        return theirs != null && theirs.claim() > mine.claim();
    }

    /** Ends the withdrawals that are older than {@link #WITHDRAWAL_TIME}. */
    public boolean expire(long nowNanos) {
        List<Instance.Key> old =
                withdrawnNanos.entrySet().stream()
                        .takeWhile(it -> nowNanos - it.getValue() >= WITHDRAWAL_TIME.toNanos())
                        .map(Map.Entry::getKey)
                        .toList();
        old.forEach(this::remove);
        return !old.isEmpty();
    }

    public boolean hasWithdrawals() {
        return !withdrawnNanos.isEmpty();
    }

    private void dropOldestWithdrawals() {
        while (withdrawnNanos.size() > Limits.HELD_INSTANCES
                || heldBytes + withdrawnBytes > Limits.HELD_BYTES) {
            remove(withdrawnNanos.keySet().iterator().next());
        }
    }

    private boolean remove(Instance.Key key) {
        HeldInstance old = byKey.get(key);
        if (old == null) {
            return false;
        }
        byKey = byKey.minus(key);
        if (withdrawnNanos.remove(key) != null) {
            withdrawnBytes -= size.applyAsInt(old);
        } else {
            heldBytes -= size.applyAsInt(old);
        }
        return true;
    }
}
