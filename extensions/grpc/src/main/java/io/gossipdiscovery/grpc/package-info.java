/** gRPC channels to {@code gossip:///service}, for plain Java. */
@NullMarked
package io.gossipdiscovery.grpc;

import org.jspecify.annotations.NullMarked;
