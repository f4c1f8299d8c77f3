/**
 * Decides which instance of a service gets a call, and says why the others do not.
 *
 * <p>A {@link io.gossipdiscovery.routing.Router} gives each instance a priority from what gossip
 * knows. That is all that a list needs, such as that of a discovery client. A {@link
 * io.gossipdiscovery.routing.Caller} picks the instance for each call, and learns from its end.
 *
 * <p>This package does no I/O and has no clock or thread. The time is an argument.
 */
@NullMarked
package io.gossipdiscovery.routing;

import org.jspecify.annotations.NullMarked;
