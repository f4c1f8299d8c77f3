package io.gossipdiscovery.spring.spi;

import io.gossipdiscovery.annotation.UnstableApi;

import org.springframework.cloud.client.ServiceInstance;

import javax.net.ssl.SSLContext;

/**
 * Secures load-balanced calls with TLS. While an application has such a bean, its load balancer
 * chooses only instances that announce TLS for the services that {@linkplain #requiresTls require
 * it}. Implementations are thread-safe and do not block. Only this library implements this
 * interface.
 *
 * @since 0.1.0
 */
@UnstableApi
public interface CallSecurity {

    /**
     * Returns whether this bean secures the calls to the given service. If it does not, the service
     * is called as if this bean did not exist.
     *
     * @param service the service name as the application has written it, possibly with a site
     *     suffix, as in {@code orders--west}
     */
    boolean appliesTo(String service);

    /**
     * Returns whether calls to the service may go only to instances that announce TLS support. This
     * is false while a service is switching to TLS, and for a service that this bean does not apply
     * to.
     */
    boolean requiresTls(String service);

    /**
     * Returns a new context that accepts the same servers as a call to the service does. The
     * starter uses it to confirm a failed handshake before it ejects an instance.
     */
    SSLContext newSslContext(String service);

    /**
     * Returns the original instance if the load balancer has wrapped it before handing it to an
     * HTTP client. An instance that was not wrapped is returned as it is.
     */
    ServiceInstance unwrap(ServiceInstance chosen);
}
