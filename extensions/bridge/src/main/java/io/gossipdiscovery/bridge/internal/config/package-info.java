/**
 * The settings of a bridge, to which the Spring properties and the command line options are mapped.
 */
@NullMarked
package io.gossipdiscovery.bridge.internal.config;

import org.jspecify.annotations.NullMarked;
