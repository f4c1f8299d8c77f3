/**
 * Events and queries between the nodes of a cluster.
 *
 * <pre>{@code
 * node.messaging().subscribe("prices.changed", event -> prices.clear());
 * node.messaging().publish("prices.changed", new byte[0]);
 * }</pre>
 */
@NullMarked
package io.gossipdiscovery.messaging;

import org.jspecify.annotations.NullMarked;
