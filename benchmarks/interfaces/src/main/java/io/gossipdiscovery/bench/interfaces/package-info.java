/** Measures each interface of one real application, whose cluster consists of stand-ins. */
@NullMarked
package io.gossipdiscovery.bench.interfaces;

import org.jspecify.annotations.NullMarked;
