package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.ExternalInstance;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Tracks the instances that one node has registered or has deregistered on behalf of other
 * processes. It assigns each a version number, which resolves conflicts between nodes. The mutating
 * methods return whether anything changed. This class has no clock and is not thread-safe.
 */
public final class LocalExternalInstances {
    /** How long a deregistration is announced. By then it has reached every connected node. */
    public static final Duration TOMBSTONE_TIME = Duration.ofMinutes(2);

    private final ToIntFunction<ExternalInstance> size;

    private PSortedMap<Instance.Key, ExternalInstance> byKey = TreePMap.empty(ExternalInstance.ORDER);

    /** The time at which this node deregistered each instance, by instance key, oldest first. */
    private final Map<Instance.Key, Long> deregisteredNanos = new LinkedHashMap<>();

    private int registeredBytes;
    private int tombstoneBytes;

    /**
     * Creates a tracker without any instances.
     *
     * @param size returns the bytes that an instance adds to the node's metadata
     */
    public LocalExternalInstances(ToIntFunction<ExternalInstance> size) {
        this.size = size;
    }

    /**
     * Returns the records to publish in this node's metadata: one for each instance that it
     * registers for another process, and one for each that it has recently deregistered. The result
     * is immutable, and is not a copy.
     */
    public Collection<ExternalInstance> records() {
        return byKey.values();
    }

    /**
     * Returns the instance that this node registers under the key, or empty if there is none, it
     * has been deregistered, or another node has changed it.
     */
    public Optional<Instance> get(Instance.Key key, CatalogSnapshot catalog, NodeId self) {
        return Optional.ofNullable(byKey.get(key))
                .filter(it -> !it.isDeregistered() && !isOutdated(it, catalog, self))
                .map(ExternalInstance::instance);
    }

    /**
     * Registers an instance on behalf of another process. Its version number is increased only if
     * that is needed to override a different registration with the same key.
     *
     * @throws IllegalArgumentException if this node would register too many instances or bytes
     */
    public boolean register(Instance instance, ExternalState state, CatalogSnapshot catalog, NodeId self) {
        ExternalInstance mine = byKey.get(instance.key());
        ExternalInstance theirs = catalog.registeredByOthers(instance.key(), self);
        long version = Math.max(neededVersion(instance, mine), neededVersion(instance, theirs));
        ExternalInstance next = new ExternalInstance(instance, state, version, false);
        if (next.equals(mine)) {
            return false;
        }
        boolean isReplaced = mine != null && !mine.isDeregistered();
        int count = byKey.size() - deregisteredNanos.size();
        int added = isReplaced ? 0 : 1;
        int bytes = registeredBytes + size.applyAsInt(next) - (mine != null && isReplaced ? size.applyAsInt(mine) : 0);
        Limits.check("the list of external instances", count + added, "entries", Limits.EXTERNAL_INSTANCES);
        Limits.check(
                "the list of external instances",
                bytes,
                "bytes",
                isReplaced ? Limits.EXTERNAL_BYTES : Limits.FULL_EXTERNAL_BYTES);
        remove(instance.key());
        byKey = byKey.plus(instance.key(), next);
        registeredBytes = bytes;
        dropOldestTombstones();
        return true;
    }

    /**
     * Returns the version number with which to register an instance. An unchanged instance keeps
     * the number of the earlier registration. A changed or previously deregistered instance needs a
     * higher number, so that it overrides that registration.
     */
    private static long neededVersion(Instance instance, @Nullable ExternalInstance earlier) {
        if (earlier == null) {
            return 1;
        }
        boolean isEqual = !earlier.isDeregistered() && earlier.instance().equals(instance);
        return isEqual ? earlier.version() : above(earlier.version());
    }

    private static long above(long version) {
        return Math.min(ExternalInstance.MAX_VERSION, version + 1);
    }

    /**
     * Removes this node's registration of an instance. Unlike {@link #deregister}, which removes
     * the instance from all catalogs, this does not affect other nodes that have registered it.
     * Does nothing if this node has already deregistered the instance.
     */
    public boolean release(Instance.Key key) {
        return !deregisteredNanos.containsKey(key) && remove(key);
    }

    /**
     * Marks the instance as deregistered, which removes it from the catalogs of all nodes. This
     * works even if this node does not know the instance. Returns whether anything changed.
     */
    public boolean deregister(Instance.Key key, CatalogSnapshot catalog, NodeId self, long nowNanos) {
        ExternalInstance best = byKey.get(key);
        ExternalInstance theirs = catalog.registeredByOthers(key, self);
        if (best == null || theirs != null && theirs.version() >= best.version() && !theirs.isDeregistered()) {
            best = theirs;
        }
        if (best == null) {
            Instance unknown = Instance.of(key.service(), key.id(), "unknown", 0);
            if (key.site().isPresent()) {
                unknown = unknown.withRemote(new Instance.Remote(key.site().get(), false, false, 0));
            }
            best = new ExternalInstance(unknown, ExternalState.ELSEWHERE, 0, false);
        }
        if (best.isDeregistered()) {
            return false;
        }
        Instance bare = best.instance().withMetadata(Map.of());
        ExternalInstance tombstone = new ExternalInstance(bare, best.state(), above(best.version()), true);
        remove(key);
        byKey = byKey.plus(key, tombstone);
        deregisteredNanos.put(key, nowNanos);
        tombstoneBytes += size.applyAsInt(tombstone);
        dropOldestTombstones();
        return true;
    }

    /**
     * Drops each of this node's registrations and deregistrations that is outdated, because another
     * node has published a higher version number for the same instance. Returns whether any was
     * dropped.
     */
    public boolean dropOutdated(CatalogSnapshot catalog, NodeId self) {
        boolean isChanged = false;
        for (ExternalInstance mine : records()) {
            if (isOutdated(mine, catalog, self)) {
                isChanged |= remove(mine.key());
            }
        }
        return isChanged;
    }

    private static boolean isOutdated(ExternalInstance mine, CatalogSnapshot catalog, NodeId self) {
        ExternalInstance theirs = catalog.registeredByOthers(mine.key(), self);
        return theirs != null && theirs.version() > mine.version();
    }

    /** Drops the tombstones that are older than {@link #TOMBSTONE_TIME}. */
    public boolean expire(long nowNanos) {
        List<Instance.Key> old = deregisteredNanos.entrySet().stream()
                .takeWhile(it -> nowNanos - it.getValue() >= TOMBSTONE_TIME.toNanos())
                .map(Map.Entry::getKey)
                .toList();
        old.forEach(this::remove);
        return !old.isEmpty();
    }

    public boolean hasTombstones() {
        return !deregisteredNanos.isEmpty();
    }

    private void dropOldestTombstones() {
        while (deregisteredNanos.size() > Limits.EXTERNAL_INSTANCES
                || registeredBytes + tombstoneBytes > Limits.EXTERNAL_BYTES) {
            remove(deregisteredNanos.keySet().iterator().next());
        }
    }

    private boolean remove(Instance.Key key) {
        ExternalInstance old = byKey.get(key);
        if (old == null) {
            return false;
        }
        byKey = byKey.minus(key);
        if (deregisteredNanos.remove(key) != null) {
            tombstoneBytes -= size.applyAsInt(old);
        } else {
            registeredBytes -= size.applyAsInt(old);
        }
        return true;
    }
}
