/** Starts and stops the parts of a bridge. Not API. */
@NullMarked
package io.gossipdiscovery.bridge.internal;

import org.jspecify.annotations.NullMarked;
