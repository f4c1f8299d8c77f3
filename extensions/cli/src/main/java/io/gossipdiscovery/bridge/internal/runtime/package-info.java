/** What all parts of a bridge share. */
@NullMarked
package io.gossipdiscovery.bridge.internal.runtime;

import org.jspecify.annotations.NullMarked;
