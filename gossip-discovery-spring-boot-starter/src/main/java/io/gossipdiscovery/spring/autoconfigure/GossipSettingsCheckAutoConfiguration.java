package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.internal.settings.ExtensionProperties;
import io.gossipdiscovery.spring.internal.settings.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.internal.settings.SettingsCheck;

import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/**
 * Reports unknown settings. It applies even if gossip is disabled, so that a setting which is meant
 * to protect calls is never ignored silently.
 *
 * @since 0.1.0
 */
@AutoConfiguration
public final class GossipSettingsCheckAutoConfiguration {

    @Bean("gossip.settingsCheck")
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    @RegisterReflectionForBinding({GossipDiscoveryProperties.class, ExtensionProperties.class})
    SettingsCheck gossipSettingsCheck(ConfigurableApplicationContext context) {
        return new SettingsCheck(context);
    }
}
