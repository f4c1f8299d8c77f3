/** Polls another site, checks its instances, and holds them. */
@NullMarked
package io.gossipdiscovery.bridge.internal.imports;

import org.jspecify.annotations.NullMarked;
