package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.internal.cache.CacheManagerPostProcessor;
import io.gossipdiscovery.spring.internal.cache.SharedCaches;
import io.gossipdiscovery.spring.internal.events.NodeSubscriptions;
import io.gossipdiscovery.spring.internal.settings.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.node.GossipNode;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.OnPropertyListCondition;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;

/** Broadcasts evictions for the caches listed in {@code gossip.discovery.shared-evictions}. */
@AutoConfiguration(after = GossipDiscoveryAutoConfiguration.class)
@ConditionalOnBean(GossipNode.class)
@ConditionalOnGossipDiscoveryEnabled
@Conditional(GossipCacheAutoConfiguration.OnSharedEvictions.class)
public final class GossipCacheAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    static CacheManagerPostProcessor gossipCacheManagerPostProcessor(
            ObjectProvider<SharedCaches> caches) {
        return new CacheManagerPostProcessor(caches);
    }

    @Bean
    @ConditionalOnMissingBean
    SharedCaches gossipSharedCaches(GossipNode node, GossipDiscoveryProperties properties) {
        return new SharedCaches(node, properties.sharedEvictions());
    }

    @Bean
    @ConditionalOnMissingBean(name = "gossipCacheSubscriptions")
    NodeSubscriptions gossipCacheSubscriptions(GossipNode node, SharedCaches caches) {
        return new NodeSubscriptions(node, NodeSubscriptions.WITH_NODE, caches::subscribe);
    }

    /** Matches if {@code gossip.discovery.shared-evictions} names a cache. */
    static final class OnSharedEvictions extends OnPropertyListCondition {
        OnSharedEvictions() {
            super(
                    "gossip.discovery.shared-evictions",
                    () -> ConditionMessage.forCondition("Shared evictions"));
        }
    }
}
