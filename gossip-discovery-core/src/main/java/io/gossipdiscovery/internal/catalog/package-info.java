/**
 * Turns what the members register into the catalog. Start reading at {@code CatalogKeeper}. {@code
 * UnconfirmedInstances} decides when an instance has gone, and {@code Router} whether it gets
 * calls.
 */
@NullMarked
package io.gossipdiscovery.internal.catalog;

import org.jspecify.annotations.NullMarked;
