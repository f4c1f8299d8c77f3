/** Starts and stops the node, and builds its configuration. */
@NullMarked
package io.gossipdiscovery.spring.internal.node;

import org.jspecify.annotations.NullMarked;
