package io.gossipdiscovery.bridge.sites;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.bridge.BridgeSettingException;
import io.gossipdiscovery.bridge.internal.RunningLinks;

import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Makes a node a link node: it exports services to other sites, and imports theirs. Every node of
 * the cluster has the state of the links in {@code catalog().sites()}.
 *
 * <pre>{@code
 * LinkConfig us = LinkConfig.of("us", Path.of("/secrets/eu-us"))
 *         .withUrls(List.of(URI.create("http://link.us.example.com:7950")))
 *         .withExport(List.of("orders"))
 *         .withFailOver(List.of("orders"));
 * Links links = Links.start(node, SitesConfig.of("eu").withListen("0.0.0.0:7950").withLink(us));
 * }</pre>
 *
 * <p>Thread-safe. All links run on one daemon thread. Other daemon threads read the key files and
 * look names up. Only this library implements this interface.
 */
public interface Links extends AutoCloseable {
    /**
     * Starts the links and returns when the port is open. Does not wait for another site. Call it
     * once for a node.
     *
     * @throws BridgeSettingException if a setting is missing, a key file is wrong or the port is in
     *     use
     * @throws IllegalStateException if the node has left or is closed
     */
    static Links start(GossipDiscovery node, SitesConfig config) {
        return RunningLinks.start(node, config);
    }

    /** Returns the address that other sites poll, or empty if this node does not listen. */
    Optional<InetSocketAddress> address();

    /** Returns counters of polls and of refused input by name. The names do not change. */
    SortedMap<String, Long> counters();

    /**
     * Closes the port, and announces that the links are silent. The node keeps the imports, so that
     * they outlive it: close the node next. A second call does nothing.
     */
    @Override
    void close();
}
