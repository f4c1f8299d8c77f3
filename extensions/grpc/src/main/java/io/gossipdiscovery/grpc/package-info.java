/**
 * gRPC channels that find their servers by gossip, for plain Java.
 *
 * <pre>{@code
 * ManagedChannel channel = GossipChannels
 *         .newBuilder(node, "gossip:///orders", InsecureChannelCredentials.create())
 *         .build();
 * }</pre>
 */
@NullMarked
package io.gossipdiscovery.grpc;

import org.jspecify.annotations.NullMarked;
