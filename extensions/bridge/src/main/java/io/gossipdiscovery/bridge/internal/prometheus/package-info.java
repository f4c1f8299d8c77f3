/** The targets for Prometheus. */
@NullMarked
package io.gossipdiscovery.bridge.internal.prometheus;

import org.jspecify.annotations.NullMarked;
