package io.gossipdiscovery.spring.sites;

import io.gossipdiscovery.bridge.internal.config.BridgeSettingException;
import io.gossipdiscovery.sites.internal.LinkNode;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.node.GossipNode;

import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

import java.util.Optional;

/**
 * Starts the application's links to other sites right after its node, and stops them right before
 * the node leaves. The start does not wait for another site.
 *
 * <p>Each start reads the properties again. Thread-safe.
 */
final class GossipLinks implements SmartLifecycle, AutoCloseable {
    private final NodeLifecycle node;
    private final LinkProperties properties;
    private volatile @Nullable LinkNode links;

    GossipLinks(NodeLifecycle node, LinkProperties properties) {
        this.node = node;
        this.properties = properties;
    }

    /** Returns the running links, or empty if they are not running. */
    Optional<LinkNode> running() {
        return Optional.ofNullable(links);
    }

    /**
     * Opens the port to which other sites connect, and starts polling those sites for their
     * instances.
     *
     * @throws BridgeSettingException if a property is wrong. The message names the property
     */
    @Override
    public synchronized void start() {
        try {
            if (links == null && properties.isSet()) {
                links = LinkNode.start(node.discovery(), properties.settings());
            }
        } catch (BridgeSettingException e) {
            throw new BridgeSettingException(e.getMessage(LinkProperties::property));
        }
    }

    /**
     * Closes the link port and stops polling. The instances imported from other sites stay in the
     * cluster.
     */
    @Override
    public synchronized void stop() {
        running().ifPresent(LinkNode::close);
        links = null;
    }

    /** Does the same as {@link #stop}. */
    @Override
    public void close() {
        stop();
    }

    @Override
    public boolean isRunning() {
        return links != null;
    }

    /**
     * Returns false, so the links keep running while Spring pauses the context, as the node does.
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
