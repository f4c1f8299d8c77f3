/**
 * Immutable values that describe instances, members and their addresses.
 *
 * <pre>{@code
 * Instance cart = Instance.of("cart", "cart-1", "10.0.0.7", 8443)
 *         .withSecure(true)
 *         .withMetadata(Map.of("zone", "zone-a"));
 * }</pre>
 */
@NullMarked
package io.gossipdiscovery.model;

import org.jspecify.annotations.NullMarked;
