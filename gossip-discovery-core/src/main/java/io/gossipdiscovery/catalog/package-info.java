/** The services of the cluster by name, as immutable snapshots. */
@NullMarked
package io.gossipdiscovery.catalog;

import org.jspecify.annotations.NullMarked;
