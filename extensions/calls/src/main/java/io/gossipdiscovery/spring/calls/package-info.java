/**
 * The auto-configuration of the module that counts, judges and steers calls. Adding the module counts the requests
 * that the application serves, and {@code gossip.discovery.load-balancer.enabled} adds its load balancer.
 */
@NullMarked
package io.gossipdiscovery.spring.calls;

import org.jspecify.annotations.NullMarked;
