/**
 * The counts of calls and served requests: what a member reports, whom a node asks, and the sums.
 * Nothing here judges them.
 */
@NullMarked
package io.gossipdiscovery.calls.internal.metrics;

import org.jspecify.annotations.NullMarked;
