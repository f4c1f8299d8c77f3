/** What every part of the protocol needs: timers, sending of packets, listeners and rate limits. */
@NullMarked
package io.gossipdiscovery.internal.swim.runtime;

import org.jspecify.annotations.NullMarked;
