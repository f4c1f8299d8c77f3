/** Builds the catalog from the members. */
@NullMarked
package io.gossipdiscovery.internal.catalog;

import org.jspecify.annotations.NullMarked;
