package io.gossipdiscovery.spring.internal.registration;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.discovery.SpringMetadata;
import io.gossipdiscovery.spring.registration.GossipRegistration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds the instance behind a {@link GossipRegistration}. The application can change only its
 * metadata, while the starter also completes the instance at startup and sets its status.
 * Thread-safe.
 */
public final class RegistrationState {
    private volatile GossipServiceInstance current;
    private volatile Runnable publisher = () -> {};

    /**
     * The metadata without the application's own changes. Comparing it with the current metadata
     * reveals these changes, which must survive a refresh.
     */
    private volatile Map<String, String> described;

    public RegistrationState(Instance instance) {
        current = checked(instance);
        described = instance.metadata();
    }

    /** Returns the state of a registration, which the public API deliberately does not expose. */
    static RegistrationState of(GossipRegistration registration) {
        return ((LiveMetadata) registration.getMetadata()).state();
    }

    private static GossipServiceInstance checked(Instance instance) {
        SpringMetadata.check(instance.metadata());
        return new GossipServiceInstance(instance);
    }

    public GossipServiceInstance current() {
        return current;
    }

    /** Returns a view of the metadata that publishes each change. */
    public Map<String, String> metadata() {
        return new LiveMetadata(this);
    }

    /** Sets a callback that runs after each change of the metadata, on the thread that made it. */
    void onMetadataChange(Runnable publisher) {
        this.publisher = publisher;
    }

    synchronized void setStatus(InstanceStatus status) {
        current = new GossipServiceInstance(current.instance().withStatus(status));
    }

    /**
     * Replaces the instance, but keeps its status and the application's changes to the metadata.
     */
    synchronized void describe(Instance description) {
        Instance before = current.instance();
        Map<String, String> metadata = new TreeMap<>(description.metadata());
        described.keySet().stream()
                .filter(key -> !before.metadata().containsKey(key))
                .forEach(metadata::remove);
        before.metadata().forEach((key, value) -> {
            if (!value.equals(described.get(key))) {
                metadata.put(key, value);
            }
        });
        current = checked(description.withStatus(before.status()).withMetadata(metadata));
        described = description.metadata();
    }

    /** Publishes the metadata from changed properties, and keeps the application's own changes. */
    void refreshMetadata(Map<String, String> metadata) {
        Map<String, String> before = described;
        describe(current.instance().withMetadata(metadata));
        publishOrElse(() -> describe(current.instance().withMetadata(before)));
    }

    /**
     * Sets a metadata entry, or removes it if the value is null. Returns the entry's previous
     * value.
     */
    @Nullable
    String setMetadata(String key, @Nullable String value) {
        String before = swap(key, value);
        publishOrElse(() -> swap(key, before));
        return before;
    }

    private synchronized @Nullable String swap(String key, @Nullable String value) {
        Map<String, String> metadata = new TreeMap<>(current.instance().metadata());
        String before = value == null ? metadata.remove(key) : metadata.put(key, value);
        current = checked(current.instance().withMetadata(metadata));
        return before;
    }

    private void publishOrElse(Runnable undo) {
        try {
            publisher.run();
        } catch (IllegalArgumentException e) {
            undo.run();
            throw e;
        }
    }
}
