package io.gossipdiscovery.bridge.internal.link;

import io.gossipdiscovery.GossipDiscovery;
import io.netty.channel.EventLoop;

import java.util.concurrent.Executor;

/**
 * What every part of the links needs.
 *
 * @param loop runs all handlers, timers and watchers, so their state needs no lock. Must not block
 * @param lookUps looks host names up
 */
public record LinkContext(
        GossipDiscovery node,
        SiteSettings config,
        EventLoop loop,
        Executor lookUps,
        LinkCounters counters) {}
