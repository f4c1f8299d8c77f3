/** The name resolver for gRPC. It does not use Spring. */
@NullMarked
package io.gossipdiscovery.grpc.internal;

import org.jspecify.annotations.NullMarked;
