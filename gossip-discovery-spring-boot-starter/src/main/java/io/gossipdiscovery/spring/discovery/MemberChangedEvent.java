package io.gossipdiscovery.spring.discovery;

import io.gossipdiscovery.model.Member;

import org.jspecify.annotations.Nullable;

/**
 * Another node joined, changed its status or restarted, as this node sees it. Listeners run one
 * after the other on a thread of the starter. A slow listener may miss intermediate states.
 *
 * @param before previous state at the same address, or null if the node is new
 * @param after current state
 * @since 0.1.0
 */
public record MemberChangedEvent(@Nullable Member before, Member after) {}
