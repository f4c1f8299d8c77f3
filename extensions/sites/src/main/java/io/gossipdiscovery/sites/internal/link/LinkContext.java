package io.gossipdiscovery.sites.internal.link;

import java.util.random.RandomGenerator;

/**
 * The dependencies that all components of a link node share.
 *
 * @param scheduler runs all handlers, timers and watchers on one thread, so their state needs no
 *     lock
 */
public record LinkContext(
        ClusterNode node,
        SiteSettings config,
        SiteWeight weight,
        Scheduler scheduler,
        LinkNetwork network,
        RandomGenerator random,
        LinkCounters counters) {}
