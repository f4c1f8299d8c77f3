/** The messages and rumors that nodes exchange, and their binary encoding. */
@NullMarked
package io.gossipdiscovery.internal.swim.message;

import org.jspecify.annotations.NullMarked;
