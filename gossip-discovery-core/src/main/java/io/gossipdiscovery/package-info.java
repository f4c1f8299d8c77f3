/**
 * Service discovery without a server, for plain Java.
 *
 * <pre>{@code
 * GossipConfig config = GossipConfig.builder().seeds("127.0.0.1:7946").build();
 * try (GossipDiscovery node = GossipDiscovery.start(config)) {
 *     node.register(Instance.of("cart", "cart-1", "127.0.0.1", 8080));
 *     node.joined().get(30, TimeUnit.SECONDS);
 *     List<Instance> orders = node.select("orders").instances();
 * }
 * }</pre>
 *
 * <p>Start with {@link io.gossipdiscovery.GossipDiscovery}.
 */
@NullMarked
package io.gossipdiscovery;

import org.jspecify.annotations.NullMarked;
