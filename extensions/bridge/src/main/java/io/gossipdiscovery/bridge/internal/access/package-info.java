/** Tokens, and the services that each may register. */
@NullMarked
package io.gossipdiscovery.bridge.internal.access;

import org.jspecify.annotations.NullMarked;
