package io.gossipdiscovery.spring.discovery;

import org.springframework.cloud.client.ServiceInstance;

/**
 * Selects the instances that this application uses. Discovery clients, load balancer and events see
 * only the instances that all beans of this type accept. The actuator shows the others as filtered.
 *
 * <p>The result must depend on the instance only, because it is cached until an instance of the
 * service changes. It runs on the threads that look up instances, and must not block.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface InstanceFilter {
    /** Returns whether to use an instance. If this throws, the instance is not used. */
    boolean isWanted(ServiceInstance instance);
}
