/**
 * Connects the load balancer, the metrics of calls and their diagnosis to a node. It needs no Spring, so the gRPC
 * module and the command line use it too.
 */
@NullMarked
package io.gossipdiscovery.calls.internal;

import org.jspecify.annotations.NullMarked;
