package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.events.GossipEvents;
import io.gossipdiscovery.spring.events.NodeSubscriptions;
import io.gossipdiscovery.spring.events.QuestionHandler;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.spring.settings.GossipDiscoveryProperties;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;

import tools.jackson.databind.json.JsonMapper;

/** Configures {@link GossipEvents} if Jackson is on the class path. */
@AutoConfiguration(after = GossipDiscoveryAutoConfiguration.class)
@ConditionalOnClass(JsonMapper.class)
@ConditionalOnBean(GossipNode.class)
@ConditionalOnGossipDiscoveryEnabled
public final class GossipEventsAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    GossipEvents gossipEvents(
            GossipNode node,
            ApplicationEventPublisher listeners,
            GossipDiscoveryProperties properties,
            ObjectProvider<QuestionHandler<?>> handlers) {
        return new GossipEvents(
                node,
                listeners,
                properties.eventTypes(),
                () -> handlers.orderedStream().iterator());
    }

    @Bean
    @ConditionalOnMissingBean(name = "gossipEventSubscriptions")
    NodeSubscriptions gossipEventSubscriptions(GossipNode node, GossipEvents events) {
        return new NodeSubscriptions(node, NodeSubscriptions.WITH_WEB_SERVER, events::subscribe);
    }
}
