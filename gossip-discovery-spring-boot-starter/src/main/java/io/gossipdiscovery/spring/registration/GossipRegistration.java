package io.gossipdiscovery.spring.registration;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;

import org.springframework.cloud.client.serviceregistry.Registration;

import java.net.URI;
import java.util.Map;

/**
 * An instance that this application registers. The port of the application itself is 0 until its
 * web server has started. Thread-safe.
 */
public final class GossipRegistration implements Registration {
    private volatile GossipServiceInstance current;

    /**
     * Creates a registration, for example for a gRPC server of this process.
     *
     * @throws IllegalArgumentException if the host is invalid in a URI
     */
    public GossipRegistration(Instance instance) {
        current = new GossipServiceInstance(instance);
    }

    /** Returns the instance with the status set by the application, not one set by an operator. */
    public Instance instance() {
        return current.instance();
    }

    /** Replaces the instance locally. Register this object again to publish the change. */
    public void update(Instance instance) {
        current = new GossipServiceInstance(instance);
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

    @Override
    public Map<String, String> getMetadata() {
        return current.getMetadata();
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
