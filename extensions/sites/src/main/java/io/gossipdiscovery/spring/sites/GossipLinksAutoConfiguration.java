package io.gossipdiscovery.spring.sites;

import io.gossipdiscovery.spring.autoconfigure.ConditionalOnGossipDiscoveryEnabled;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.node.GossipNode;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * Starts the links to other sites if any are configured. A child application context uses the links
 * of its parent.
 *
 * @since 0.1.0
 */
@AutoConfiguration(
        afterName = "io.gossipdiscovery.spring.autoconfigure.GossipDiscoveryAutoConfiguration")
@ConditionalOnClass(GossipNode.class)
@ConditionalOnGossipDiscoveryEnabled
@Conditional(OnLinksCondition.class)
@ConditionalOnBean(GossipNode.class)
public final class GossipLinksAutoConfiguration {
    @Bean("gossip.links")
    @ConditionalOnMissingBean
    GossipLinks gossipLinks(NodeLifecycle node, Environment environment) {
        return new GossipLinks(node, new LinkProperties(environment));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "io.micrometer.core.instrument.binder.MeterBinder")
    static final class Meters {
        @Bean("gossip.linkMeters")
        @ConditionalOnMissingBean
        LinkMeters gossipLinkMeters(GossipLinks links) {
            return new LinkMeters(links);
        }
    }
}
