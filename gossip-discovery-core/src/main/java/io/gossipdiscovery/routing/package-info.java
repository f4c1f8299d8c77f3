/**
 * Decides which instances of a service get calls, and says why the others do not. Start with {@link
 * io.gossipdiscovery.routing.Router}. A {@link io.gossipdiscovery.routing.Balancer} then chooses
 * one of them for each call.
 *
 * <p>This package does no I/O and has no clock or thread. The time is an argument.
 */
@NullMarked
package io.gossipdiscovery.routing;

import org.jspecify.annotations.NullMarked;
