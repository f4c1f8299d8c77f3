package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.internal.configserver.ConfigServerLookup;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.config.client.ConfigServerInstanceProvider.Function;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.Environment;

/** Lets Spring Cloud's bootstrap context find the Config Server by gossip. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = "org.springframework.cloud.config.client.ConfigServerInstanceProvider")
@ConditionalOnProperty(name = "spring.cloud.config.discovery.enabled", havingValue = "true")
@Conditional(GossipConfigServerBootstrapConfiguration.OnGossipOrFallback.class)
final class GossipConfigServerBootstrapConfiguration {

    /**
     * Creates the Config Server lookup. It also consults another registry if that provides a lookup
     * function or a discovery client.
     */
    @Bean("gossip.configServerLookup")
    @Primary
    ConfigServerLookup gossipConfigServerLookup(
            Environment environment, ObjectProvider<Function> functions, ObjectProvider<DiscoveryClient> client) {
        return new ConfigServerLookup(
                () -> GossipDiscoveryProperties.current(environment),
                service -> functions.stream()
                        .filter(function -> !(function instanceof ConfigServerLookup))
                        .findFirst()
                        .map(function -> function.apply(service))
                        .or(() -> client.stream().findFirst().map(it -> it.getInstances(service)))
                        .orElse(List.of()));
    }

    static final class OnGossipOrFallback extends AnyNestedCondition {
        OnGossipOrFallback() {
            super(ConfigurationPhase.PARSE_CONFIGURATION);
        }

        @ConditionalOnGossipDiscoveryEnabled
        static final class Gossip {}

        @Conditional(OnOnlyFallbackCondition.class)
        static final class Fallback {}
    }
}
