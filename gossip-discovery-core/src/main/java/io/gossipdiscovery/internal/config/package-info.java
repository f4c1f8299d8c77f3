/**
 * The complete configuration of a node, including the timings that applications cannot change. The
 * public builder, the Spring properties and the command line options are all mapped to it.
 */
@NullMarked
package io.gossipdiscovery.internal.config;

import org.jspecify.annotations.NullMarked;
