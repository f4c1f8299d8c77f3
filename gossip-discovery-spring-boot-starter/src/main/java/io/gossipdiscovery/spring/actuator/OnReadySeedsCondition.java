package io.gossipdiscovery.spring.actuator;

import java.util.List;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if {@code gossip.discovery.join.ready-seeds} has at least one entry, whether
 * comma-separated or indexed.
 */
final class OnReadySeedsCondition implements Condition {

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        return !Binder.get(context.getEnvironment())
                .bind("gossip.discovery.join.ready-seeds", Bindable.listOf(String.class))
                .orElseGet(List::of)
                .isEmpty();
    }
}
