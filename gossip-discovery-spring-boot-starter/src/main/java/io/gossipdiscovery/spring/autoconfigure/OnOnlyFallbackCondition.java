package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.internal.properties.FallbackTemplate;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.StringUtils;

/** Matches if gossip is switched off, and the application has a fallback. */
final class OnOnlyFallbackCondition extends SpringBootCondition {

    @Override
    public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
        Environment environment = context.getEnvironment();
        return new ConditionOutcome(
                !environment.getProperty("gossip.discovery.enabled", Boolean.class, true)
                        && StringUtils.hasText(environment.getProperty(FallbackTemplate.PROPERTY)),
                "requires gossip.discovery.enabled=false and " + FallbackTemplate.PROPERTY);
    }
}
