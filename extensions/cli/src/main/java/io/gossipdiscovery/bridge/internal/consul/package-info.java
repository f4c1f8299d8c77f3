/** The part of Consul's API that reads services. */
@NullMarked
package io.gossipdiscovery.bridge.internal.consul;

import org.jspecify.annotations.NullMarked;
