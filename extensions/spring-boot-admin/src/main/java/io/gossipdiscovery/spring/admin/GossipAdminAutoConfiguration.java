package io.gossipdiscovery.spring.admin;

import io.gossipdiscovery.spring.autoconfigure.ConditionalOnGossipDiscoveryEnabled;
import io.gossipdiscovery.spring.autoconfigure.GossipDiscoveryAutoConfiguration;
import io.gossipdiscovery.spring.node.GossipNode;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration for a Spring Boot Admin server. It lets the server also monitor unhealthy and
 * crashed instances, which the regular discovery client leaves out.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = GossipDiscoveryAutoConfiguration.class)
@ConditionalOnClass(name = AdminListenerPostProcessor.LISTENER)
@ConditionalOnBean(GossipNode.class)
@ConditionalOnGossipDiscoveryEnabled
public final class GossipAdminAutoConfiguration {

    @Bean("gossip.adminListenerPostProcessor")
    @ConditionalOnMissingBean
    static AdminListenerPostProcessor gossipAdminListenerPostProcessor() {
        return new AdminListenerPostProcessor();
    }
}
