package io.gossipdiscovery.spring.bridge;

import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Matches if a bridge port is configured. */
final class OnBridgeCondition extends SpringBootCondition {
    @Override
    public ConditionOutcome getMatchOutcome(
            ConditionContext context, AnnotatedTypeMetadata metadata) {
        BridgeProperties properties = new BridgeProperties(context.getEnvironment());
        return properties.settings().hasPort()
                ? ConditionOutcome.match("gossip.discovery.bridge is set")
                : ConditionOutcome.noMatch("gossip.discovery.bridge has no port");
    }
}
