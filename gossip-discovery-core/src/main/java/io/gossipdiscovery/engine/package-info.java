/** Runs the protocol on an event loop, and starts both again if they fail. */
@NullMarked
package io.gossipdiscovery.engine;

import org.jspecify.annotations.NullMarked;
