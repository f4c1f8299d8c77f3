/**
 * Lets a load-balanced call reach only a server whose certificate has the name of the called
 * service. Nothing here runs unless {@code gossip.discovery.security.verify} is set.
 *
 * <ul>
 *   <li>{@code MaskingLoadBalancers} gives each chosen instance a host that does not exist. So a
 *       client that this package has not prepared reaches nobody.
 *   <li>The {@code Verifying} classes are the last step of each client. They read the service and
 *       the real host from the {@code MaskedHost}, and send with an HTTP client for that service
 *       alone.
 *   <li>That client has the {@code ServiceTls} of the service, which checks chain and name in the
 *       handshake.
 * </ul>
 */
@NullMarked
package io.gossipdiscovery.spring.verifiednames;

import org.jspecify.annotations.NullMarked;
