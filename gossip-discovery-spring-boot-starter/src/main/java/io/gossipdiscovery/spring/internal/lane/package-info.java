/**
 * Sends the calls that have a lane header to the instances of that lane.
 *
 * <ul>
 *   <li>{@code LaneHeaderFilters} check the lane header of an incoming request.
 *   <li>{@code IncomingHeaders} carries the lane header from an incoming request to the calls that
 *       it causes.
 *   <li>{@code Lanes} decides which lane requests may enter, and which lane header a call has.
 *   <li>{@code LaneBalancers} picks within a lane, and keeps the outcome away from the shared
 *       service.
 *   <li>{@code CircuitBreakerIsolation} keeps that outcome away from the circuit breakers.
 *   <li>{@code OtherRegistryCheck} keeps a lane instance out of other registries.
 * </ul>
 */
@NullMarked
package io.gossipdiscovery.spring.internal.lane;

import org.jspecify.annotations.NullMarked;
