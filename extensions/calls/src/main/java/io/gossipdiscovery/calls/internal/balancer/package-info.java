/**
 * Picks the instance for each call, and learns from its outcome. It is handed plain candidates and
 * knows no catalog. It does no I/O, and has no clock or thread.
 *
 * <p>An adapter asks the {@code Balancer} to {@code pick} an instance, and reports the {@code start} and the
 * {@code end} of the call. {@code PriorityChooser} chooses the priority, {@code InstanceChooser} chooses within it,
 * and {@code Reporter} describes the result in a {@code Snapshot}.
 */
@NullMarked
package io.gossipdiscovery.calls.internal.balancer;

import org.jspecify.annotations.NullMarked;
