package io.gossipdiscovery.spring.bridge;

import io.gossipdiscovery.bridge.internal.Bridge;
import io.gossipdiscovery.bridge.internal.TextSettings;
import io.gossipdiscovery.bridge.internal.config.BridgeSettingException;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.node.GossipNode;

import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

import java.util.Optional;

/**
 * Starts the application's bridge right after its node, and stops it right before the node leaves.
 * So the bridge also serves while the application starts and drains.
 *
 * <p>Each start reads the properties again. Thread-safe.
 */
final class GossipBridge implements SmartLifecycle, AutoCloseable {
    private final NodeLifecycle node;
    private final BridgeProperties properties;
    private volatile @Nullable Bridge bridge;

    GossipBridge(NodeLifecycle node, BridgeProperties properties) {
        this.node = node;
        this.properties = properties;
    }

    /** Returns the running bridge, or empty if it is not running. */
    Optional<Bridge> running() {
        return Optional.ofNullable(bridge);
    }

    /**
     * Opens the ports.
     *
     * @throws BridgeSettingException if a property is wrong. The message names the property
     */
    @Override
    public synchronized void start() {
        try {
            TextSettings settings = properties.settings();
            if (bridge == null && settings.hasPort()) {
                bridge = Bridge.start(node.discovery(), settings.toConfig());
            }
        } catch (BridgeSettingException e) {
            throw new BridgeSettingException(e.getMessage(name -> BridgeProperties.PREFIX + name));
        }
    }

    /**
     * Closes the bridge's ports. The instances that Eureka clients have registered stay in the
     * cluster.
     */
    @Override
    public synchronized void stop() {
        running().ifPresent(Bridge::close);
        bridge = null;
    }

    /** Does the same as {@link #stop}. */
    @Override
    public void close() {
        stop();
    }

    @Override
    public boolean isRunning() {
        return bridge != null;
    }

    /**
     * Returns false, so the bridge keeps running while Spring pauses the context, as the node does.
     */
    // There is no @Override, because Spring Framework 6 lacks this method.
    public boolean isPauseable() {
        return false;
    }

    @Override
    public int getPhase() {
        return GossipNode.PHASE + 1;
    }
}
