package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.events.GossipEvents;
import io.gossipdiscovery.spring.events.QueryHandler;
import io.gossipdiscovery.spring.internal.events.LocalEvents;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;

/**
 * Lets an application that injects {@link GossipEvents} start while discovery is switched off.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = GossipEventsAutoConfiguration.class)
@ConditionalOnMissingBean({NodeLifecycle.class, GossipEvents.class})
public final class GossipLocalEventsAutoConfiguration {

    @Bean("gossip.events")
    @ConditionalOnMissingBean
    GossipEvents gossipEvents(ApplicationEventPublisher listeners, ObjectProvider<QueryHandler<?>> handlers) {
        return new LocalEvents(listeners, () -> handlers.orderedStream().iterator());
    }
}
