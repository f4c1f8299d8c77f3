/** Eureka's API, and the copy from an old server. */
@NullMarked
package io.gossipdiscovery.bridge.internal.eureka;

import org.jspecify.annotations.NullMarked;
