package io.gossipdiscovery.spring.registration;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.discovery.SpringMetadata;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.serviceregistry.Registration;

import java.net.URI;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * A service instance that this application registers. Until the web server has started, the
 * application's main registration reports the configured {@code server.port}, which is 0 for a
 * random port. Thread-safe.
 *
 * @since 0.1.0
 */
public final class GossipRegistration implements Registration {
    private volatile GossipServiceInstance current;
    private volatile Runnable publisher = () -> {};

    /**
     * Creates a registration, for example for a gRPC server of this process.
     *
     * @throws IllegalArgumentException if the instance's metadata contains a {@code weight} above
     *     10,000, or the key {@code cors}, which Spring Cloud Gateway would misinterpret
     */
    public GossipRegistration(Instance instance) {
        current = checked(instance);
    }

    private static GossipServiceInstance checked(Instance instance) {
        SpringMetadata.check(instance.metadata());
        return new GossipServiceInstance(instance);
    }

    /** Returns the instance with the status set by the application, not one set by an operator. */
    public Instance instance() {
        return current.instance();
    }

    /** Replaces the instance locally. Register this object again to publish the change. */
    public void update(Instance instance) {
        change(before -> instance);
    }

    /**
     * Applies a function to the instance atomically, so that a concurrent change is not lost.
     * Register this object again to publish the change.
     */
    public synchronized void change(UnaryOperator<Instance> change) {
        current = checked(change.apply(current.instance()));
    }

    /**
     * Sets a callback that runs after each change made through {@link #getMetadata}, on the thread
     * that made the change. This method is meant for the service registry rather than for
     * applications.
     */
    @UnstableApi
    public void onMetadataChange(Runnable publisher) {
        this.publisher = publisher;
    }

    Map<String, String> metadataNow() {
        return current.getMetadata();
    }

    /**
     * Sets a metadata entry, or removes it if the value is null. Returns the entry's previous
     * value.
     */
    @Nullable String setMetadata(String key, @Nullable String value) {
        String before = swap(key, value);
        try {
            publisher.run();
        } catch (IllegalArgumentException e) {
            swap(key, before);
            throw e;
        }
        return before;
    }

    private synchronized @Nullable String swap(String key, @Nullable String value) {
        Map<String, String> metadata = new TreeMap<>(instance().metadata());
        String before = value == null ? metadata.remove(key) : metadata.put(key, value);
        update(instance().withMetadata(metadata));
        return before;
    }

    @Override
    public String getInstanceId() {
        return current.getInstanceId();
    }

    @Override
    public String getServiceId() {
        return current.getServiceId();
    }

    @Override
    public String getHost() {
        return current.getHost();
    }

    @Override
    public int getPort() {
        return current.getPort();
    }

    @Override
    public boolean isSecure() {
        return current.isSecure();
    }

    @Override
    public URI getUri() {
        return current.getUri();
    }

    /**
     * Returns a live, modifiable view of the instance's metadata. While the instance is registered,
     * changes to the map are published to the cluster automatically, so other applications see
     * them.
     *
     * <p>If a change would make the metadata invalid or too large, the map throws an {@link
     * IllegalArgumentException} and stays unchanged.
     */
    @Override
    public Map<String, String> getMetadata() {
        return new LiveMetadata(this);
    }

    @Override
    public String getScheme() {
        return current.getUri().getScheme();
    }

    @Override
    public String toString() {
        return current.toString();
    }
}
