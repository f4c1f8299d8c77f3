/** The settings of a bridge, to which the agent's options are mapped. */
@NullMarked
package io.gossipdiscovery.bridge.internal.config;

import org.jspecify.annotations.NullMarked;
