/**
 * Connects Spring Cloud LoadBalancer with the core's balancer, and keeps its instances current. For each called service,
 * {@code GossipLoadBalancer} asks the {@code CalledService} for an instance, and {@code CallReporter} tells it how the
 * call has ended.
 */
@NullMarked
package io.gossipdiscovery.spring.internal.loadbalancer;

import org.jspecify.annotations.NullMarked;
