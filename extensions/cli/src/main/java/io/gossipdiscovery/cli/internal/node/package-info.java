/** The command that starts a node, {@code gossip agent}. */
@NullMarked
package io.gossipdiscovery.cli.internal.node;

import org.jspecify.annotations.NullMarked;
