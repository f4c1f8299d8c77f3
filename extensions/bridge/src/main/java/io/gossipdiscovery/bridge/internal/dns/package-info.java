/** DNS with Consul's names. */
@NullMarked
package io.gossipdiscovery.bridge.internal.dns;

import org.jspecify.annotations.NullMarked;
