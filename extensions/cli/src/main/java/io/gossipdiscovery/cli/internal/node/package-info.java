/** The commands that start a node: {@code gossip agent} and {@code gossip run}. */
@NullMarked
package io.gossipdiscovery.cli.internal.node;

import org.jspecify.annotations.NullMarked;
