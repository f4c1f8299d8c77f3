package io.gossipdiscovery.spring.registration;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.internal.registration.RegistrationState;
import java.net.URI;
import java.util.Map;
import org.springframework.cloud.client.serviceregistry.Registration;

/**
 * A service instance that this application registers. Until the web server has started, the
 * application's main registration reports the configured {@code server.port}, which is 0 for a
 * random port. Thread-safe.
 *
 * <p>While an instance is registered, its name, id and address stay the same. Change its metadata
 * through {@link #getMetadata}, and its status through the {@code ServiceRegistry}.
 *
 * @since 0.1.0
 */
public final class GossipRegistration implements Registration {
    private final RegistrationState state;

    /**
     * Creates a registration, for example for a gRPC server of this process.
     *
     * @throws IllegalArgumentException if the instance's metadata contains a {@code weight} above
     *     10,000, or the key {@code cors}, which Spring Cloud Gateway would misinterpret
     */
    public GossipRegistration(Instance instance) {
        state = new RegistrationState(instance);
    }

    /** Returns the instance with the status set by the application, not one set by an operator. */
    public Instance instance() {
        return state.current().instance();
    }

    @Override
    public String getInstanceId() {
        return state.current().getInstanceId();
    }

    @Override
    public String getServiceId() {
        return state.current().getServiceId();
    }

    @Override
    public String getHost() {
        return state.current().getHost();
    }

    @Override
    public int getPort() {
        return state.current().getPort();
    }

    @Override
    public boolean isSecure() {
        return state.current().isSecure();
    }

    @Override
    public URI getUri() {
        return state.current().getUri();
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
        return state.metadata();
    }

    @Override
    public String getScheme() {
        return state.current().getUri().getScheme();
    }

    @Override
    public String toString() {
        return state.current().toString();
    }
}
