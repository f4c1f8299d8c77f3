/** The bridge's DNS server, which uses Consul's naming scheme. */
@NullMarked
package io.gossipdiscovery.bridge.internal.dns;

import org.jspecify.annotations.NullMarked;
