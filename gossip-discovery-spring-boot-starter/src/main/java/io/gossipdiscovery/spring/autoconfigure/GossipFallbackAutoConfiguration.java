package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.internal.discovery.FallbackDiscoveryClient;
import io.gossipdiscovery.spring.internal.properties.FallbackTemplate;

import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.CommonsClientAutoConfiguration;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.client.ConditionalOnReactiveDiscoveryEnabled;
import org.springframework.cloud.client.ReactiveCommonsClientAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * Sends load-balanced calls to the fallback address if {@code gossip.discovery.enabled} is false.
 * No node runs then, and Spring Cloud's own load balancer makes the calls.
 *
 * @since 0.1.0
 */
@AutoConfiguration(
        before = {
            CommonsClientAutoConfiguration.class,
            ReactiveCommonsClientAutoConfiguration.class
        })
@ConditionalOnDiscoveryEnabled
@Conditional(OnOnlyFallbackCondition.class)
public final class GossipFallbackAutoConfiguration {

    @Bean("gossip.fallbackDiscoveryClient")
    @ConditionalOnMissingBean
    FallbackDiscoveryClient gossipFallbackDiscoveryClient(Environment environment) {
        String template = environment.getProperty(FallbackTemplate.PROPERTY);
        FallbackDiscoveryClient client = new FallbackDiscoveryClient(template);
        LoggerFactory.getLogger(FallbackDiscoveryClient.class)
                .warn(
                        "Gossip is switched off (gossip.discovery.enabled), so load-balanced calls go to {}. Instance filters, lanes and statuses such as OUT_OF_SERVICE no longer apply.",
                        template);
        return client;
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnReactiveDiscoveryEnabled
    static class Reactive {
        @Bean("gossip.reactiveFallbackDiscoveryClient")
        @ConditionalOnMissingBean
        FallbackDiscoveryClient.Reactive gossipReactiveFallbackDiscoveryClient(
                FallbackDiscoveryClient client) {
            return new FallbackDiscoveryClient.Reactive(client);
        }
    }
}
