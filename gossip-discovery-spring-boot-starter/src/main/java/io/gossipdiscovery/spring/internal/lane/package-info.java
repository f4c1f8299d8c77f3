/**
 * Sends the calls that are marked for a lane to its instances.
 *
 * <ul>
 *   <li>{@code MarkFilters} check the mark of an incoming request.
 *   <li>{@code IncomingHeaders} carries the mark from an incoming request to the calls that it
 *       causes.
 *   <li>{@code Lanes} decides which marked requests may enter, and which mark a call has.
 *   <li>{@code LaneBalancers} picks within a lane, and keeps the outcome away from the shared
 *       service.
 *   <li>{@code CircuitBreakerIsolation} keeps that outcome away from the circuit breakers.
 *   <li>{@code OtherRegistryCheck} keeps a lane instance out of other registries.
 * </ul>
 */
@NullMarked
package io.gossipdiscovery.spring.internal.lane;

import org.jspecify.annotations.NullMarked;
