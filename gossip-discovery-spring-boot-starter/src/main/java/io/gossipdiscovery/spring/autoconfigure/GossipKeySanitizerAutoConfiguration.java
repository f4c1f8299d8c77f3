package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.internal.actuator.KeySanitizer;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * Hides the keys of the cluster in the actuator. Applies also if the node is switched off.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@ConditionalOnClass(SanitizingFunction.class)
public final class GossipKeySanitizerAutoConfiguration {
    @Bean("gossip.keySanitizer")
    @ConditionalOnMissingBean(name = "gossip.keySanitizer")
    SanitizingFunction gossipKeySanitizer(Environment environment) {
        return new KeySanitizer(environment);
    }
}
