package io.gossipdiscovery.bridge.internal.runtime;

import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.netty.channel.EventLoop;

/**
 * The dependencies that all components of a bridge share.
 *
 * @param loop runs all handlers, timers and watchers, so their state needs no lock. It must never
 *     be blocked
 */
public record BridgeContext(Node node, BridgeConfig config, EventLoop loop, BridgeCounters counters) {}
