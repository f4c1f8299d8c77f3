/**
 * Queries nodes over TCP without joining their cluster.
 *
 * <p>An application in client mode runs a {@code SeedPoller} instead of a node. {@code ClientCatalog} decides when a
 * seed is trusted, and {@code ClientInstance} weighs its doubts. The seed's {@code CatalogServer} answers with what
 * has changed, without any state for a client. In the starter, {@code ClientNode} then stands behind the same
 * discovery clients.
 */
@NullMarked
package io.gossipdiscovery.internal.client;

import org.jspecify.annotations.NullMarked;
