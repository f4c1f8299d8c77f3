/** Connects the channels and servers of Spring gRPC with the node. */
@NullMarked
package io.gossipdiscovery.spring.grpc;

import org.jspecify.annotations.NullMarked;
