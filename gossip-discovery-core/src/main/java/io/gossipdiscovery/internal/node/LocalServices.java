package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.engine.Supervisor;
import io.gossipdiscovery.internal.swim.message.MetadataCodec;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.NodeMetadata;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** The service instances of this node, in the order of their registration. Thread-safe. */
public final class LocalServices {
    private final SortedMap<String, String> labels;
    private final Supervisor supervisor;
    private final BooleanSupplier isActive;
    private final AtomicBoolean isPublishing = new AtomicBoolean();

    private volatile Map<Instance.Key, Instance> byKey = Map.of();

    /**
     * Creates the registry of the service instances that this node offers.
     *
     * @param isActive tells whether this node is a cluster member that has not begun to leave
     */
    LocalServices(
            SortedMap<String, String> labels, Supervisor supervisor, BooleanSupplier isActive) {
        this.labels = labels;
        this.supervisor = supervisor;
        this.isActive = isActive;
    }

    public List<Instance> instances() {
        return List.copyOf(byKey.values());
    }

    /**
     * Removes some instances and adds others. An added instance replaces the one with the same key.
     * If this method throws an exception, nothing changes.
     *
     * @throws IllegalArgumentException if the instances would be too many or too large
     * @throws IllegalStateException if this node has left or is closed
     */
    public void replace(Collection<Instance.Key> removed, Collection<Instance> added) {
        if (!isActive.getAsBoolean()) {
            throw new IllegalStateException("this node has left or is closed");
        }
        update(removed, added);
    }

    /** Removes the instance with this key. Returns whether it existed. */
    public boolean remove(Instance.Key key) {
        return update(List.of(key), List.of());
    }

    /** Marks the instances that are UP as draining. The others must not become callable. */
    public synchronized void drain() {
        update(
                List.of(),
                instances().stream()
                        .filter(instance -> instance.status() == InstanceStatus.UP)
                        .map(instance -> instance.withStatus(InstanceStatus.DRAINING))
                        .toList());
    }

    /** Applies and announces the removals and additions. Returns whether anything changed. */
    private synchronized boolean update(
            Collection<Instance.Key> removed, Collection<Instance> added) {
        Map<Instance.Key, Instance> next = new LinkedHashMap<>(byKey);
        next.keySet().removeAll(removed);
        added.forEach(instance -> next.put(instance.key(), instance));
        if (List.copyOf(next.values()).equals(instances())) {
            return false;
        }
        MetadataCodec.encode(
                new NodeMetadata(1, labels, List.copyOf(next.values()))); // checks limits
        byKey = next;
        publish();
        return true;
    }

    /** Announces the instances. Changes in quick succession are sent together. */
    private void publish() {
        if (!isPublishing.compareAndSet(false, true)) {
            return;
        }
        boolean isQueued = false;
        try {
            isQueued =
                    supervisor.command(
                            (swim, now) -> {
                                isPublishing.set(false);
                                swim.setInstances(now, instances());
                            });
        } finally {
            if (!isQueued) {
                isPublishing.set(false);
            }
        }
    }

    /** Announces the instances through a new engine. The old one may have lost the last change. */
    void publishAgain() {
        isPublishing.set(false);
        publish();
    }
}
