/** Who may read and register. */
@NullMarked
package io.gossipdiscovery.bridge.internal.access;

import org.jspecify.annotations.NullMarked;
