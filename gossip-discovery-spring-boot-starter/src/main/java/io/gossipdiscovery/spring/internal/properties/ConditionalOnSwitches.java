package io.gossipdiscovery.spring.internal.properties;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.annotation.Order;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches unless one of the properties is false, as Spring's {@link Binder} reads it. {@code @ConditionalOnProperty}
 * compares texts instead, so it would take {@code yes}, or {@code true} with a trailing space, for false.
 */
@Retention(RetentionPolicy.RUNTIME)
@Conditional(ConditionalOnSwitches.OnSwitches.class)
public @interface ConditionalOnSwitches {
    /** Returns the names of the properties. */
    String[] value();

    /** Runs before other conditions, so that an invalid property of what is switched off does not stop the start. */
    @Order(0)
    final class OnSwitches extends SpringBootCondition {
        @Override
        public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
            Binder binder = Binder.get(context.getEnvironment());
            List<String> off = metadata.getAnnotations().stream(ConditionalOnSwitches.class)
                    .flatMap(it -> Stream.of(it.getStringArray("value")))
                    .filter(it -> !binder.bind(it, Boolean.class).orElse(true))
                    .toList();
            return new ConditionOutcome(off.isEmpty(), "switched off: " + off);
        }
    }
}
