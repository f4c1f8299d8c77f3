/** The plain values in which a route is handed to a load balancer. */
@NullMarked
package io.gossipdiscovery.routing;

import org.jspecify.annotations.NullMarked;
