package io.gossipdiscovery.spring.internal.node;

import io.gossipdiscovery.internal.config.BindConfig;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.spring.internal.properties.GossipDiscoveryProperties;
import org.springframework.cloud.commons.util.InetUtilsProperties;
import org.springframework.core.env.Environment;

/**
 * Creates the node's configuration from the application's properties. The node's addresses are
 * chosen again whenever it restarts, because the process may have been restored from a checkpoint
 * on another machine.
 */
public final class NodeConfigFactory {
    private final Environment environment;
    private final InetUtilsProperties inetUtils;
    private volatile boolean isUsed;
    private volatile boolean hasStarted;

    public NodeConfigFactory(Environment environment, InetUtilsProperties inetUtils) {
        this.environment = environment;
        this.inetUtils = inetUtils;
    }

    /**
     * Builds the node's initial configuration from the properties. After a restart of the
     * application context, {@link #next} rebuilds it. This method is not called if the application
     * defines its own {@link NodeConfig} bean.
     */
    public NodeConfig first(GossipDiscoveryProperties properties) {
        isUsed = true;
        return ConfigMapping.toConfig(properties, inetUtils);
    }

    /**
     * Returns the configuration with which to start the node. On a restart, it is rebuilt from the
     * current properties, unless the application has supplied its own.
     */
    public NodeConfig next(NodeConfig first) {
        boolean isAgain = hasStarted;
        hasStarted = true;
        if (!isUsed || !isAgain) {
            return first;
        }
        NodeConfig now = ConfigMapping.toConfig(GossipDiscoveryProperties.current(environment), inetUtils);
        // Keep the requested ports. They are 0 (any free port) if the default ports were all in
        // use.
        BindConfig ports = first.bind();
        return now.bind(now.bind().withPorts(ports.firstPort(), ports.lastPort()));
    }
}
