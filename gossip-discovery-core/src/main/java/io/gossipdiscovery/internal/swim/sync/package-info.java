/** Joins the cluster and repairs differences between two nodes. */
@NullMarked
package io.gossipdiscovery.internal.swim.sync;

import org.jspecify.annotations.NullMarked;
