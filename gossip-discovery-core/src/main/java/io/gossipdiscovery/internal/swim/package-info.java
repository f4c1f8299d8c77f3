/**
 * The gossip protocol as a pure state machine. Start reading at {@link Swim}.
 *
 * <p>{@code Membership} merges rumors and records each change as data, which {@code Swim.applyMemberChanges} passes
 * on to the other parts. The protocol does not read a member's records, and asks {@code RecordHints} for the little
 * that it needs to know about them.
 */
@NullMarked
package io.gossipdiscovery.internal.swim;

import org.jspecify.annotations.NullMarked;
