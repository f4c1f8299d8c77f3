package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.internal.loadbalancer.LbScheme;
import io.gossipdiscovery.spring.internal.loadbalancer.MalformedCookies;
import io.gossipdiscovery.spring.node.GossipNode;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

/**
 * Lets {@code @LoadBalanced} clients call URLs such as {@code lb://orders}, also if gossip is switched off and the calls
 * go to the fallback. The transformers run first, so that those of the application see the real URL. It also keeps a
 * malformed cookie from failing the call of a {@code WebClient}.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = {GossipDiscoveryAutoConfiguration.class, GossipFallbackAutoConfiguration.class})
@ConditionalOnBean(GossipNode.class)
public final class GossipLbSchemeAutoConfiguration {

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(RestClient.class)
    static class Blocking {
        @Bean("gossip.restClientLbScheme")
        @ConditionalOnMissingBean
        @Order(Ordered.HIGHEST_PRECEDENCE)
        LbScheme.ForRestClient gossipRestClientLbScheme() {
            return new LbScheme.ForRestClient();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebClient.class)
    static class Reactive {
        @Bean("gossip.webClientLbScheme")
        @ConditionalOnMissingBean
        @Order(Ordered.HIGHEST_PRECEDENCE)
        LbScheme.ForWebClient gossipWebClientLbScheme() {
            return new LbScheme.ForWebClient();
        }

        @Bean("gossip.malformedCookies")
        @ConditionalOnMissingBean
        static MalformedCookies gossipMalformedCookies() {
            return new MalformedCookies();
        }
    }
}
