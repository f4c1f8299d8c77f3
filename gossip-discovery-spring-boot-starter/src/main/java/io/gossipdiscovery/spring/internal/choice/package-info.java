/**
 * Connects Spring Cloud LoadBalancer to the core's {@link io.gossipdiscovery.routing.Balancer}.
 * {@code RunningCalls} tells it about each call, and {@code AdaptiveChoice} asks it for the next
 * instance.
 */
@NullMarked
package io.gossipdiscovery.spring.internal.choice;

import org.jspecify.annotations.NullMarked;
