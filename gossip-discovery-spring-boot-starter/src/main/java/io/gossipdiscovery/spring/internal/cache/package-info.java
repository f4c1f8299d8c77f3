/** Caches whose evictions reach all instances. */
@NullMarked
package io.gossipdiscovery.spring.internal.cache;

import org.jspecify.annotations.NullMarked;
