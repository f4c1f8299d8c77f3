/**
 * The providers and the callers of the benchmarks {@code outlier} and {@code late-calls}. The runner controls them by HTTP.
 */
@NullMarked
package io.gossipdiscovery.bench.app.outlier;

import org.jspecify.annotations.NullMarked;
