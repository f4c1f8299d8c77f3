/**
 * Compares the production {@link io.gossipdiscovery.calls.internal.balancer.PriorityBalancer} with round robin in
 * generated scenarios, in virtual time. All times in this package are in seconds.
 *
 * <p>There are two families. A {@link io.gossipdiscovery.calls.Scenario} has one group of equal
 * instances, and models their queues, caches and limits in detail. A {@link
 * io.gossipdiscovery.calls.Deployment} has simpler instances, but adds zones, a second
 * registry, retries, failed connections and the application's own rules.
 */
package io.gossipdiscovery.calls;
