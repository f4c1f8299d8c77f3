/** Measures links between sites: faults, failover under load, and the size of a cell. */
@NullMarked
package io.gossipdiscovery.bench.sites;

import org.jspecify.annotations.NullMarked;
