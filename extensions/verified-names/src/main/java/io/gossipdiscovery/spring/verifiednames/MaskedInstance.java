package io.gossipdiscovery.spring.verifiednames;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

import java.net.URI;
import java.util.Map;

/**
 * Wraps an instance that the load balancer has chosen, and forces HTTPS. The host is replaced with
 * a {@link MaskedHost}, an artificial host name that encodes both the real host and the service
 * name.
 */
final class MaskedInstance implements ServiceInstance {
    private final ServiceInstance real;
    private final String host;

    MaskedInstance(String service, ServiceInstance real) {
        this.real = real;
        this.host = new MaskedHost(service, real.getHost()).masked();
    }

    /**
     * Restores the real host of an instance whose host name is a {@link MaskedHost}. An instance
     * that is not masked is returned unchanged.
     */
    static ServiceInstance unmask(ServiceInstance instance) {
        if (instance instanceof MaskedInstance masked) {
            return masked.real;
        }
        // A gateway may have wrapped the MaskedInstance in a class of its own. Such a wrapper is
        // recognized by its artificial host name, which encodes the real host.
        MaskedHost host = MaskedHost.parse(instance.getHost());
        return host == null
                ? instance
                : new DefaultServiceInstance(
                        instance.getInstanceId(),
                        instance.getServiceId(),
                        host.host(),
                        instance.getPort(),
                        true,
                        instance.getMetadata());
    }

    @Override
    public @Nullable String getInstanceId() {
        return real.getInstanceId();
    }

    @Override
    public String getServiceId() {
        return real.getServiceId();
    }

    @Override
    public String getHost() {
        return host;
    }

    @Override
    public int getPort() {
        return real.getPort();
    }

    @Override
    public boolean isSecure() {
        return true;
    }

    @Override
    public String getScheme() {
        return "https";
    }

    @Override
    public URI getUri() {
        return URI.create("https://" + host + (getPort() > 0 ? ":" + getPort() : ""));
    }

    @Override
    public @Nullable Map<String, String> getMetadata() {
        return real.getMetadata();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof MaskedInstance that
                && host.equals(that.host)
                && real.equals(that.real);
    }

    @Override
    public int hashCode() {
        return real.hashCode();
    }

    @Override
    public String toString() {
        return real.toString();
    }
}
