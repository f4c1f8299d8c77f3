/** The plain values in which a selection is handed to a load balancer. */
@NullMarked
package io.gossipdiscovery.routing;

import org.jspecify.annotations.NullMarked;
