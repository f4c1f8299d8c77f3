/**
 * A cluster of real nodes without sockets, for tests.
 *
 * <pre>{@code
 * try (GossipTestCluster cluster = GossipTestCluster.start(3)) {
 *     cluster.register(0, Instance.of("stock", "stock-1", "127.0.0.1", 8081));
 *     cluster.awaitConverged();
 * }
 * }</pre>
 */
@NullMarked
package io.gossipdiscovery.test;

import org.jspecify.annotations.NullMarked;
