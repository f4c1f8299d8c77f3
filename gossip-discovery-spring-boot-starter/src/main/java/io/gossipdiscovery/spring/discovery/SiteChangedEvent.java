package io.gossipdiscovery.spring.discovery;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.catalog.Site;
import org.jspecify.annotations.Nullable;

/**
 * Published when this node sees another site appear, change its {@linkplain Site#state state} or
 * disappear. Listeners run sequentially on a background thread, and a slow listener may miss
 * intermediate states.
 *
 * @param name name of the site
 * @param before previous state, or null if the site is new
 * @param after current state, or null if no link node reports the site any more
 * @since 0.1.0
 */
@UnstableApi
public record SiteChangedEvent(
        String name, @Nullable Site before, @Nullable Site after) {}
