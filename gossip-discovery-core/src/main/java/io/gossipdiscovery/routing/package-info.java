/**
 * Decides which instances of a service get calls.
 *
 * <pre>{@code
 * Router secureOnly = Router.create().withFilter(Instance::secure);
 * List<Instance> orders = secureOnly.route(node.catalog(), "orders").instances();
 * }</pre>
 *
 * <p>A {@link io.gossipdiscovery.routing.Router} selects instances by what gossip knows. The load
 * balancers for Spring and gRPC also use a {@link io.gossipdiscovery.routing.Caller}, which picks
 * the instance for each call and learns from its outcome. This package does no I/O and has no clock
 * or thread.
 */
@NullMarked
package io.gossipdiscovery.routing;

import org.jspecify.annotations.NullMarked;
