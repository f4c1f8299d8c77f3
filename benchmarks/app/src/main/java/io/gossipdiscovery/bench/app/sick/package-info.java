/**
 * The providers and the callers of the benchmark {@code sick}. The runner controls them by HTTP.
 */
@NullMarked
package io.gossipdiscovery.bench.app.sick;

import org.jspecify.annotations.NullMarked;
