/**
 * What the seeds answer, whether a member or a client has joined its cluster, and whether its application may become
 * ready. The clock and the I/O are arguments, so that all of this runs in the simulator.
 */
@NullMarked
package io.gossipdiscovery.internal.join;

import org.jspecify.annotations.NullMarked;
