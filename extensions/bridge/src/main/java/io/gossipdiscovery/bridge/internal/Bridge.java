package io.gossipdiscovery.bridge.internal;

import io.gossipdiscovery.bridge.internal.config.Api;
import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import io.gossipdiscovery.bridge.internal.config.BridgeSettingException;
import io.gossipdiscovery.internal.node.RunningNode;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.SortedMap;

/**
 * Serves the services of a node to programs without this library.
 *
 * <pre>{@code
 * BridgeConfig config = BridgeConfig.create().withPort(Api.EUREKA, "8761");
 * try (Bridge bridge = Bridge.start(node, config)) {
 *     // Eureka's clients can use http://localhost:8761/eureka
 * }
 * }</pre>
 *
 * <p>Thread-safe. A bridge serves all its ports on one daemon thread. Only this library implements
 * this interface.
 */
public interface Bridge extends AutoCloseable {
    /**
     * Starts a bridge and returns when its ports are open. A node can have one bridge.
     *
     * @throws BridgeSettingException if the settings are unsafe, a file is wrong or a port is in
     *     use
     */
    static Bridge start(RunningNode node, BridgeConfig config) {
        return RunningBridge.start(node, config);
    }

    /** Returns the address at which each API listens. */
    Map<Api, InetSocketAddress> addresses();

    /**
     * Returns whether the bridge has learned the cluster's services. Until then it answers with an
     * error, so that clients keep their cached lists or ask another bridge.
     */
    boolean isReady();

    /**
     * Returns the counts of requests and of refused input, keyed by a stable name such as {@code
     * http.denied}.
     */
    SortedMap<String, Long> counters();

    /**
     * Closes the bridge's ports, but not its node, which the caller should close next. Instances
     * that Eureka clients have registered stay in the cluster, even after the node is closed. A
     * second call does nothing.
     */
    @Override
    void close();
}
