/**
 * Immutable snapshots of all instances in the cluster, whether or not they can be called.
 *
 * <pre>{@code
 * for (CatalogEntry entry : node.catalog().all("orders")) {
 *     System.out.println(entry.instance().id() + " is " + entry.state());
 * }
 * }</pre>
 */
@NullMarked
package io.gossipdiscovery.catalog;

import org.jspecify.annotations.NullMarked;
