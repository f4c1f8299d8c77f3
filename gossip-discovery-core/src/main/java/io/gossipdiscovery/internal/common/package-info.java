/** Small helpers that all layers use: limits, checks of text from other members, a bounded map. */
@NullMarked
package io.gossipdiscovery.internal.common;

import org.jspecify.annotations.NullMarked;
