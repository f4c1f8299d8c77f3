/**
 * The values in which the optional module for calls describes its results to the endpoint and the command line.
 * Nothing in the core creates them.
 */
@NullMarked
package io.gossipdiscovery.internal.report.calls;

import org.jspecify.annotations.NullMarked;
