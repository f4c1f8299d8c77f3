/**
 * Adds priorities and statistics to the core's balancer. It is handed plain candidates and knows no catalog. It does no
 * I/O, and has no clock or thread.
 *
 * <p>An adapter asks the {@code PriorityBalancer} to {@code pick} an instance, and reports the {@code start} and the
 * {@code end} of the call. {@code PriorityChooser} chooses the priority, and the core's balancer chooses within it.
 * {@code CallWindow} counts the calls.
 */
@NullMarked
package io.gossipdiscovery.calls.internal.balancer;

import org.jspecify.annotations.NullMarked;
