/**
 * Supporting types for configuring and starting a node.
 *
 * <pre>{@code
 * SeedSource inventory = () -> List.of(Address.parse("127.0.0.1:7946"));
 * GossipConfig config = GossipConfig.builder().disseminationMode(DisseminationMode.PUSH).build();
 * GossipDiscovery node = GossipDiscovery.start(config, inventory);
 * }</pre>
 */
@NullMarked
package io.gossipdiscovery.config;

import org.jspecify.annotations.NullMarked;
