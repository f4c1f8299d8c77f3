/**
 * Turns what the members register into the catalog. Start reading at {@code CatalogKeeper}. {@code
 * UnconfirmedInstances} decides when an instance has gone, and {@code Router} whether it gets
 * calls.
 *
 * <p>{@code MemberDecoder} turns changed records into instances, from which {@code CatalogKeeper} builds the next
 * immutable snapshot. {@code Router} combines the status that an instance announces with the liveness of its member
 * and the port checks into an {@code InstanceState}, and the states of a service into a {@code Selection}. Whether an instance
 * answers is for the balancers to say, which it knows as {@code Caller}s. {@code PortCheckScheduler} checks ports frequently only while one
 * is active.
 */
@NullMarked
package io.gossipdiscovery.internal.catalog;

import org.jspecify.annotations.NullMarked;
