/** Counts packets and protocol events. */
@NullMarked
package io.gossipdiscovery.internal.metrics;

import org.jspecify.annotations.NullMarked;
