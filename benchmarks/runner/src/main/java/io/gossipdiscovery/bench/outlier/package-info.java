/**
 * What one faulty instance of three costs its callers: with round robin, HAProxy and our choice.
 */
@NullMarked
package io.gossipdiscovery.bench.outlier;

import org.jspecify.annotations.NullMarked;
