/** The gossip protocol as a pure state machine. Start reading at {@link Swim}. */
@NullMarked
package io.gossipdiscovery.internal.swim;

import org.jspecify.annotations.NullMarked;
