package io.gossipdiscovery.spring.discovery;

import org.springframework.cloud.client.ServiceInstance;

import java.util.List;

/**
 * Published when the result of {@code DiscoveryClient.getInstances} changes for a service that
 * {@code getServices} lists. An ejection is no such change. Listeners run one after the other on a
 * thread of the starter. A slow listener may miss intermediate states.
 *
 * @param service name of the service
 * @param before previous instances; empty if the service is new
 * @param after current instances; empty if callers can use none
 * @since 0.1.0
 */
public record ServiceInstancesChangedEvent(
        String service, List<ServiceInstance> before, List<ServiceInstance> after) {}
