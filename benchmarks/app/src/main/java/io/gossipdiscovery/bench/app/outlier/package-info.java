/**
 * The providers and the callers of the benchmark {@code faulty}. The runner controls them by HTTP.
 */
@NullMarked
package io.gossipdiscovery.bench.app.outlier;

import org.jspecify.annotations.NullMarked;
