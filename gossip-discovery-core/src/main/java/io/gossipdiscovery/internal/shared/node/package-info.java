/**
 * Lets the other modules of this project start and inspect a node, and apply its rules for
 * instances, seeds and keys.
 */
@NullMarked
package io.gossipdiscovery.internal.shared.node;

import org.jspecify.annotations.NullMarked;
