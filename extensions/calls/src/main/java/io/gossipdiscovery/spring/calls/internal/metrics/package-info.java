/**
 * Counts the requests that the application serves, and publishes the outcomes of its calls to Micrometer.
 */
@NullMarked
package io.gossipdiscovery.spring.calls.internal.metrics;

import org.jspecify.annotations.NullMarked;
