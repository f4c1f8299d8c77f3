package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.Mode;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Matches if {@code gossip.discovery.mode} is {@code client}, in any form that Spring's binder accepts. */
final class OnClientModeCondition implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        return Binder.get(context.getEnvironment())
                        .bind("gossip.discovery.mode", Mode.class)
                        .orElse(Mode.MEMBER)
                == Mode.CLIENT;
    }
}
