package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Network;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.spring.internal.node.NodeStarter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

/** An application with load-balanced clients of each kind. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class Clients {
    @Bean
    @LoadBalanced
    @SuppressWarnings("removal")
    RestTemplate restTemplate() {
        return new RestTemplate();
    }

    @Bean
    @LoadBalanced
    RestClient.Builder restClientBuilder() {
        return RestClient.builder();
    }

    @Bean
    @LoadBalanced
    WebClient.Builder webClientBuilder() {
        return WebClient.builder();
    }

    @Bean
    QueryResponses answers() {
        return new QueryResponses();
    }

    /** Records which nodes answered a probe. */
    static final class QueryResponses implements SwimListener, NodeStarter {
        final Set<NodeId> from = ConcurrentHashMap.newKeySet();

        @Override
        public Node start(NodeConfig config, SeedSource... seeds) {
            return Node.start(config, List.of(seeds), Network.SOCKETS, this);
        }

        @Override
        public void probeEnded(ProbeResult report) {
            if (report.isAnswered()) {
                from.add(report.target());
            }
        }
    }
}
