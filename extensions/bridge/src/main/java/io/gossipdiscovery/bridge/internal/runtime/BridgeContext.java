package io.gossipdiscovery.bridge.internal.runtime;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import io.netty.channel.EventLoop;

/**
 * What every part of a bridge needs.
 *
 * @param loop runs all handlers, timers and watchers, so their state needs no lock. Must not block
 */
public record BridgeContext(
        GossipDiscovery node, BridgeConfig config, EventLoop loop, BridgeCounters counters) {}
