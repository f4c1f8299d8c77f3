/** Starts several sites, each in a network namespace of its own, with slow wires between them. */
@NullMarked
package io.gossipdiscovery.network.sites;

import org.jspecify.annotations.NullMarked;
