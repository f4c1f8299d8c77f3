package io.gossipdiscovery.spring.discovery;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.Member;
import org.jspecify.annotations.Nullable;

/**
 * Published when this node sees another node join, change its status or restart. Listeners run
 * sequentially on a background thread, and a slow listener may miss intermediate states.
 *
 * @param before the previous state of the member at the same address, or null if it is new
 * @param after the current state of the member
 * @since 0.1.0
 */
@UnstableApi
public record MemberChangedEvent(@Nullable Member before, Member after) {}
