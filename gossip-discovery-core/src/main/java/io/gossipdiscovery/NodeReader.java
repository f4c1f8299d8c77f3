package io.gossipdiscovery;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.client.NodeClient;
import java.io.IOException;

/**
 * Reads the services of a cluster without joining it, for batch jobs and tools.
 *
 * <pre>{@code
 * GossipConfig config = GossipConfig.builder().seeds("127.0.0.1:7946").build();
 * List<String> services = new NodeReader(config).catalog().services();
 * }</pre>
 *
 * <p>Thread-safe. A reader opens no port and keeps no connection, so there is nothing to close.
 *
 * @since 0.1.0
 */
@UnstableApi
public final class NodeReader {

    private final NodeClient client;

    /**
     * Creates a reader that uses the cluster name, the seeds and the keys of the configuration. The
     * keys may be those that {@code gossip read-only-key} prints.
     *
     * @throws IllegalArgumentException if a key or a seed is invalid, or if only some of the keys
     *     are read-only
     */
    public NodeReader(GossipConfig config) {
        client = new NodeClient(config.settings());
    }

    /**
     * Returns the catalog of the first seed that answers, with the states and selections that the
     * seed has computed. This blocks the calling thread, for a few seconds for each seed that does
     * not answer.
     *
     * @throws IOException if no seed answers. The message gives the reason, such as a different key
     *     or an incompatible release
     */
    public Catalog catalog() throws IOException {
        return client.catalog();
    }
}
