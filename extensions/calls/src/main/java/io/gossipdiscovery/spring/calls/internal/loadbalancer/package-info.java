/**
 * Connects Spring Cloud LoadBalancer to the core's {@link io.gossipdiscovery.calls.internal.balancer.Balancer}, which
 * chooses the instance for each call. Nothing here runs unless {@code gossip.discovery.load-balancer.enabled} is true.
 *
 * <ul>
 *   <li>{@code GossipInstanceSupplier} provides the instances to the application's supplier chain.
 *       {@code GossipLoadBalancer} runs that chain, and lets the {@code Balancer} choose among the results.
 *   <li>{@code CallReporter} records the start and the outcome of each call.
 *   <li>{@code BalancerNodeAdapter} logs events such as ejections, and lets the node confirm connection failures with
 *       port checks, to which {@code ConnectionCheck} adds a TLS handshake.
 * </ul>
 */
@NullMarked
package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import org.jspecify.annotations.NullMarked;
