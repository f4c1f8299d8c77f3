package io.gossipdiscovery.spring.discovery;

import java.util.List;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Published when the result of {@code DiscoveryClient.getInstances} changes for a service that
 * {@code getServices} lists. It is not published when the load balancer merely avoids an instance
 * after failed calls. Listeners run sequentially on a background thread, and a slow listener may
 * miss intermediate states. The instances are the same objects that lookups return.
 *
 * @param service name of the service
 * @param before previous instances; empty if the service is new
 * @param after current instances; empty if callers can use none
 * @since 0.1.0
 */
public record ServiceInstancesChangedEvent(String service, List<ServiceInstance> before, List<ServiceInstance> after) {}
