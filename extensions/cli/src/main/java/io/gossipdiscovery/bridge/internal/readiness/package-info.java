/** Decides when a bridge that has just started knows the services. */
@NullMarked
package io.gossipdiscovery.bridge.internal.readiness;

import org.jspecify.annotations.NullMarked;
