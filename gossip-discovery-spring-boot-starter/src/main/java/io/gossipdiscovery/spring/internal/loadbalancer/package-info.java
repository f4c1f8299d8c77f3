/**
 * Keeps Spring Cloud LoadBalancer from choosing dead, stopping or failing instances.
 *
 * <ul>
 *   <li>Dead and stopping instances: the discovery client does not return them, and {@code
 *       LoadBalancerDefaults} turns off the cache, which could still return them.
 *   <li>Failing instances: {@code CallOutcomes} receives the result of each call, {@code
 *       ConnectionCheck} confirms a failure, {@code CallHistory} remembers it, and {@code
 *       CallableInstances} leaves these instances out.
 *   <li>Safe requests that could not connect go to another instance. The {@code Resending} classes
 *       do that: for clients with {@code Resender}, for gateways with {@code GatewayAttempts}.
 * </ul>
 */
@NullMarked
package io.gossipdiscovery.spring.internal.loadbalancer;

import org.jspecify.annotations.NullMarked;
