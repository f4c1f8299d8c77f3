package io.gossipdiscovery.spring.discovery;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.catalog.Site;

import org.jspecify.annotations.Nullable;

/**
 * Another site appeared, changed its {@linkplain Site#state state} or is gone, as this node sees
 * it. Listeners run one after the other on a thread of the starter. A slow listener may miss
 * intermediate states.
 *
 * @param name name of the site
 * @param before previous state, or null if the site is new
 * @param after current state, or null if no link node reports the site any more
 * @since 0.1.0
 */
@UnstableApi
public record SiteChangedEvent(String name, @Nullable Site before, @Nullable Site after) {}
