/**
 * Adds priorities, the fallback and statistics to the starter's load balancer. Nothing here runs unless {@code
 * gossip.discovery.load-balancer.enabled} is true.
 *
 * <ul>
 *   <li>{@code BalancedService} passes its choices and its listener to the starter's {@code CalledService}.
 *   <li>{@code GossipInstanceSupplier} provides the instances of a {@code ServiceBalancer} to the supplier chain, which
 *       {@code SupplierChains} rebuilds on it.
 *   <li>{@code WebClientCancellation} and {@code WebFluxGatewayFilter} report cancelled calls, which would otherwise
 *       count as waiting in the statistics, and start no failover.
 * </ul>
 */
@NullMarked
package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import org.jspecify.annotations.NullMarked;
