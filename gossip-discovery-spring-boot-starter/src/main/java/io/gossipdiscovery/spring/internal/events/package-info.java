/** Broadcasts events and requests to all applications in the cluster. */
@NullMarked
package io.gossipdiscovery.spring.internal.events;

import org.jspecify.annotations.NullMarked;
