/** Spreads rumors and builds packets. */
@NullMarked
package io.gossipdiscovery.internal.swim.gossip;

import org.jspecify.annotations.NullMarked;
