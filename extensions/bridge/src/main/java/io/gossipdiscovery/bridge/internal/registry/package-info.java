/** The registrations and leases of Eureka's clients. */
@NullMarked
package io.gossipdiscovery.bridge.internal.registry;

import org.jspecify.annotations.NullMarked;
