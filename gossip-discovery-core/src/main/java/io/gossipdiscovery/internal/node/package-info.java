/** Runs one node: startup, shutdown, threads, logging. Start with {@link Node}. */
@NullMarked
package io.gossipdiscovery.internal.node;

import org.jspecify.annotations.NullMarked;
