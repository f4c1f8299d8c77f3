/**
 * Connects Spring Cloud LoadBalancer to the core's {@link
 * io.gossipdiscovery.internal.calls.balancer.Balancer}, which chooses the instance for each call.
 * Nothing here runs unless {@code gossip.discovery.load-balancer.enabled} is true.
 *
 * <ul>
 *   <li>{@code GossipInstanceSupplier} provides the instances to the application's supplier chain. {@code
 *       GossipLoadBalancer} runs that chain, and lets the {@code Balancer} choose among the
 *       results.
 *   <li>{@code CallReporter} records the start and the outcome of each call. It confirms connection
 *       failures with {@code ConnectionCheck}, and logs events through {@code BalancerNodeAdapter}.
 *   <li>{@code FailoverHeader} keeps calls from looping between sites.
 * </ul>
 */
@NullMarked
package io.gossipdiscovery.spring.internal.loadbalancer;

import org.jspecify.annotations.NullMarked;
