/** Makes a Spring application a bridge, if a port under {@code gossip.discovery.bridge} is set. */
@NullMarked
package io.gossipdiscovery.spring.bridge;

import org.jspecify.annotations.NullMarked;
