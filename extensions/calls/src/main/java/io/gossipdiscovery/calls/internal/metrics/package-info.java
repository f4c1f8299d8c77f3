/**
 * The counts of calls and served requests: what a member reports, whom a node asks, and the sums.
 * Nothing here judges them.
 *
 * <p>Each balancer counts its calls in a {@code CallWindow}, and {@code ServedRequestHandler} counts the served
 * requests in another. {@code LocalCalls} reports them when a {@code CallSurvey} asks a {@code MemberSample}.
 */
@NullMarked
package io.gossipdiscovery.calls.internal.metrics;

import org.jspecify.annotations.NullMarked;
