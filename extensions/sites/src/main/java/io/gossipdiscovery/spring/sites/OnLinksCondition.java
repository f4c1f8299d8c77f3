package io.gossipdiscovery.spring.sites;

import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Matches if a link to another site is configured. */
final class OnLinksCondition extends SpringBootCondition {
    @Override
    public ConditionOutcome getMatchOutcome(
            ConditionContext context, AnnotatedTypeMetadata metadata) {

        return new LinkProperties(context.getEnvironment()).isSet()
                ? ConditionOutcome.match("gossip.discovery.sites has links")
                : ConditionOutcome.noMatch("gossip.discovery.sites has no links");
    }
}
