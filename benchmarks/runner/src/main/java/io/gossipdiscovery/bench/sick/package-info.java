/** What one sick instance of three costs its callers: with round robin, HAProxy and our choice. */
@NullMarked
package io.gossipdiscovery.bench.sick;

import org.jspecify.annotations.NullMarked;
