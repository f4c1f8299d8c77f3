package io.gossipdiscovery.integration;

import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.node.GossipNode;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

/**
 * Starts the same calling application with our starter, or as plain Spring Cloud with a fixed list.
 */
final class ComparedCallers {
    private ComparedCallers() {}

    /** Starts an application that knows these instances of one service. */
    static ConfigurableApplicationContext start(
            Applications applications, List<Instance> instances, boolean isOurs, String... properties) {
        List<String> all = new ArrayList<>(List.of(properties));
        all.add("gossip.discovery.enabled=" + isOurs);
        all.add("logging.level.root=off");
        for (int i = 0; i < instances.size() && !isOurs; i++) {
            Instance it = instances.get(i);
            String prefix = "spring.cloud.discovery.client.simple.instances.%s[%d].".formatted(it.service(), i);
            all.add(prefix + "uri=http://" + it.host() + ":" + it.port());
            it.metadata().forEach((key, value) -> all.add(prefix + "metadata." + key + "=" + value));
        }
        ConfigurableApplicationContext caller =
                applications.start(WebApplicationType.NONE, "caller", Application.class, all.toArray(String[]::new));
        if (isOurs) {
            GossipNode node = caller.getBean(GossipNode.class);
            // One node can register only a limited number of instances.
            GossipDiscovery owner = node.discovery();
            for (int i = 0; i < instances.size(); i++) {
                if (i > 0 && i % Limits.INSTANCES == 0) {
                    owner = applications
                            .start(WebApplicationType.NONE, "owner", Application.class)
                            .getBean(GossipNode.class)
                            .discovery();
                }
                owner.register(instances.get(i));
            }
            await().atMost(Http.LIMIT)
                    .until(() -> node.catalog().all(instances.get(0).service()).size() == instances.size());
        }
        return caller;
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {
        @Bean
        @LoadBalanced
        RestClient.Builder restClients() {
            return RestClient.builder();
        }

        @Bean
        @LoadBalanced
        WebClient.Builder webClients() {
            return WebClient.builder();
        }
    }
}
