/** Runs the protocol on an event loop, and starts both again if they fail. */
@NullMarked
package io.gossipdiscovery.internal.node.supervisor;

import org.jspecify.annotations.NullMarked;
