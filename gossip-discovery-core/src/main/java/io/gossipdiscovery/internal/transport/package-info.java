/** UDP and TCP on Netty's channels. Their event loop also drives the protocol. */
@NullMarked
package io.gossipdiscovery.internal.transport;

import org.jspecify.annotations.NullMarked;
