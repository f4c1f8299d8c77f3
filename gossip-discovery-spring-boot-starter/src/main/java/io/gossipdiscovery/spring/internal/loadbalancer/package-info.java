/**
 * Connects Spring Cloud LoadBalancer to the core's {@link io.gossipdiscovery.routing.Caller}, which
 * makes all decisions.
 *
 * <ul>
 *   <li>{@code InstanceLookup} is the discovery client at the start of the application's suppliers.
 *       {@code GossipLoadBalancer} lets those apply their rules, and asks the caller to choose
 *       among what they leave.
 *   <li>{@code CallReporter} tells the caller about the start and the end of each call. It runs the
 *       checks that the caller asks for with {@code ConnectionCheck}, and gives its events to
 *       {@code CallLog}.
 *   <li>Safe requests that could not connect go to another instance. The {@code Retrying} classes
 *       do that: for clients with {@code ConnectRetry}, and for gateways with {@code
 *       GatewayAttempts}.
 *   <li>{@code FailoverHeader} keeps calls from circling between sites.
 * </ul>
 */
@NullMarked
package io.gossipdiscovery.spring.internal.loadbalancer;

import org.jspecify.annotations.NullMarked;
