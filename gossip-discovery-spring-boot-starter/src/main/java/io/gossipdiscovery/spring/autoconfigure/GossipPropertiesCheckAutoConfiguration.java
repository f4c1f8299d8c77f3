package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.internal.lane.OtherRegistryCheck;
import io.gossipdiscovery.spring.internal.properties.ExtensionProperties;
import io.gossipdiscovery.spring.internal.properties.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.internal.properties.UnknownPropertiesCheck;

import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * Reports unknown and conflicting properties. It applies even if gossip is disabled, so that a
 * property which is meant to protect calls is never ignored silently.
 *
 * @since 0.1.0
 */
@AutoConfiguration
public final class GossipPropertiesCheckAutoConfiguration {

    @Bean("gossip.unknownPropertiesCheck")
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    @RegisterReflectionForBinding({GossipDiscoveryProperties.class, ExtensionProperties.class})
    UnknownPropertiesCheck gossipUnknownPropertiesCheck(ConfigurableApplicationContext context) {
        return new UnknownPropertiesCheck(context);
    }

    @Bean("gossip.otherRegistryCheck")
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    static OtherRegistryCheck gossipOtherRegistryCheck(Environment environment) {
        return new OtherRegistryCheck(environment);
    }
}
