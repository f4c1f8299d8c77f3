/** The instances that clients have registered: their leases, and the probes of their ports. */
@NullMarked
package io.gossipdiscovery.bridge.internal.registry;

import org.jspecify.annotations.NullMarked;
