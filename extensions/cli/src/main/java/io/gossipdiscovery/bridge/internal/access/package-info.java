/** Access tokens and TLS certificates. */
@NullMarked
package io.gossipdiscovery.bridge.internal.access;

import org.jspecify.annotations.NullMarked;
