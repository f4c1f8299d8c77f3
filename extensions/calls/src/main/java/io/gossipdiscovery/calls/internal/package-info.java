/**
 * Connects the load balancer, the metrics of calls and their diagnosis to a node. It needs no Spring, so the gRPC
 * module and the command line use it too.
 *
 * <p>{@code NodeCalls} holds the module's state in one node. The core knows the module only as a {@code CallsModule}
 * and as {@code Caller}s, and the starter as the bean {@code Balancers}.
 */
@NullMarked
package io.gossipdiscovery.calls.internal;

import org.jspecify.annotations.NullMarked;
