package io.gossipdiscovery.spring.discovery;

import org.springframework.cloud.client.ServiceInstance;

/**
 * Selects the instances that this application uses. The discovery clients, the load balancer and
 * change events see an instance only if all beans of this type accept it. The actuator shows
 * rejected instances as filtered.
 *
 * <p>A filter's result must depend only on the instance, because the result is cached until an
 * instance of the service changes. Filters run on the threads that look up instances or publish
 * change events, and must not block.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface InstanceFilter {
    /** Returns whether to use an instance. If this throws, the instance is not used. */
    boolean isWanted(ServiceInstance instance);
}
