/**
 * Starts nodes in real processes, in a network namespace of their own, and breaks their network or
 * their processes. The tests of this module and the benchmarks use it. It is not published.
 */
@NullMarked
package io.gossipdiscovery.network;

import org.jspecify.annotations.NullMarked;
