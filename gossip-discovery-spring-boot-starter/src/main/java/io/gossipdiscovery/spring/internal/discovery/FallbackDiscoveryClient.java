package io.gossipdiscovery.spring.internal.discovery;

import io.gossipdiscovery.spring.discovery.GossipDiscoveryClient;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.node.SwitchedOffNode;
import io.gossipdiscovery.spring.internal.properties.FallbackTemplate;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Answers every lookup with the fallback address while gossip is switched off. Any other discovery
 * client that knows the service takes precedence. It extends our usual client, so that applications
 * can still inject that type.
 */
public class FallbackDiscoveryClient extends GossipDiscoveryClient {

    private final @Nullable String template;

    /**
     * Creates the client.
     *
     * @throws io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException if the
     *     template is malformed
     */
    public FallbackDiscoveryClient(@Nullable String template) {
        super(new SwitchedOffNode(""), LOWEST_PRECEDENCE, List.of());
        FallbackTemplate.expand(template, "service");
        this.template = template;
    }

    @Override
    public String description() {
        return "Fallback of Gossip Discovery";
    }

    @Override
    public List<ServiceInstance> getInstances(String serviceId) {
        return FallbackTemplate.expand(template, serviceId).<ServiceInstance>map(GossipServiceInstance::new).stream()
                .toList();
    }

    /** The fallback needs no node. */
    @Override
    public void probe() {}
}
