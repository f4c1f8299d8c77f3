package io.gossipdiscovery.spring.internal.network;

import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.core.env.Environment;

/**
 * Warns if this application runs on Kubernetes with the default properties. With these, the node
 * listens on loopback, which other pods cannot reach.
 */
public final class LoopbackWarning {
    private static final Logger log = LoggerFactory.getLogger(LoopbackWarning.class);

    private LoopbackWarning() {}

    /** On Kubernetes, logs a warning if neither {@code bind.address} nor {@code seeds} is set. */
    public static void check(GossipDiscoveryProperties properties, Environment environment) {
        boolean isDefault = properties.seeds() == null && !environment.containsProperty(BindMapping.BIND_ADDRESS);
        if (isDefault && CloudPlatform.KUBERNETES.isActive(environment)) {
            log.warn("This node listens on 127.0.0.1 only, so other pods cannot find it. Set"
                    + " gossip.discovery.bind.address=0.0.0.0, gossip.discovery.seeds and"
                    + " gossip.discovery.security.key (see docs/deploy/cluster.yaml).");
        }
    }
}
