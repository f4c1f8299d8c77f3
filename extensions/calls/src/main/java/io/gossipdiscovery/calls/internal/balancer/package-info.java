/**
 * Picks the instance for each call, and learns from its outcome. It is handed plain candidates and
 * knows no catalog. It does no I/O, and has no clock or thread.
 */
@NullMarked
package io.gossipdiscovery.calls.internal.balancer;

import org.jspecify.annotations.NullMarked;
