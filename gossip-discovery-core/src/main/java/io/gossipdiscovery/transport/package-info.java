/** JDK sockets for UDP and TCP on Netty's event loop, which also drives the protocol. */
@NullMarked
package io.gossipdiscovery.transport;

import org.jspecify.annotations.NullMarked;
