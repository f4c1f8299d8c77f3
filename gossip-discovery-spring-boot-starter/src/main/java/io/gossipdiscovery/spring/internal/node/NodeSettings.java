package io.gossipdiscovery.spring.internal.node;

import io.gossipdiscovery.internal.shared.config.BindConfig;
import io.gossipdiscovery.internal.shared.config.NodeConfig;
import io.gossipdiscovery.spring.internal.settings.GossipDiscoveryProperties;

import org.springframework.cloud.commons.util.InetUtilsProperties;
import org.springframework.core.env.Environment;

/**
 * Makes the node's configuration from the application's settings, and chooses its addresses again
 * for each later start. A process that is restored from a checkpoint may run on another machine.
 */
public final class NodeSettings {
    private final Environment environment;
    private final InetUtilsProperties inetUtils;
    private volatile boolean isUsed;
    private volatile boolean hasStarted;

    public NodeSettings(Environment environment, InetUtilsProperties inetUtils) {
        this.environment = environment;
        this.inetUtils = inetUtils;
    }

    /**
     * Returns the configuration for the first start. It is not called if the application defines
     * its own {@link NodeConfig} bean.
     */
    public NodeConfig first(GossipDiscoveryProperties properties) {
        isUsed = true;
        return ConfigMapping.toConfig(properties, inetUtils);
    }

    /**
     * Returns the configuration with which to start the node. On a restart, it is rebuilt from the
     * current settings, unless the application has supplied its own.
     */
    public NodeConfig next(NodeConfig first) {
        boolean isAgain = hasStarted;
        hasStarted = true;
        if (!isUsed || !isAgain) {
            return first;
        }
        NodeConfig now =
                ConfigMapping.toConfig(GossipDiscoveryProperties.current(environment), inetUtils);
        BindConfig ports = first.bind(); // Keep the ports, which may be the random fallback.
        return now.bind(now.bind().withPorts(ports.firstPort(), ports.lastPort()));
    }
}
