/**
 * Everything that concerns calls: the load balancer, the metrics of calls, and the diagnosis. Discovery works without
 * this package, and knows a load balancer only as a {@link io.gossipdiscovery.internal.catalog.Caller}.
 */
@NullMarked
package io.gossipdiscovery.internal.calls;

import org.jspecify.annotations.NullMarked;
