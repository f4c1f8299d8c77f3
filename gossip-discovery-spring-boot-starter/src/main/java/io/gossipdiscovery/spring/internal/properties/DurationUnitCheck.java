package io.gossipdiscovery.spring.internal.properties;

import static io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import java.time.Duration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.core.env.Environment;

/** Stops the start if a duration has no unit. Spring Boot would read milliseconds, where most people mean seconds. */
public final class DurationUnitCheck {
    private DurationUnitCheck() {}

    public static void run(Environment environment) {
        run(Binder.get(environment), PREFIX, GossipDiscoveryProperties.class);
    }

    private static void run(Binder binder, String property, Class<?> type) {
        if (type.isRecord()) {
            for (var it : type.getRecordComponents()) {
                run(binder, property + "." + DataObjectPropertyName.toDashedForm(it.getName()), it.getType());
            }
        } else if (type == Duration.class) {
            String value = binder.bind(property, String.class).orElse("");
            if (value.matches("[+-]?0*[1-9]\\d*")) {
                throw new InvalidGossipPropertyException(
                        property, "is " + value + ", which has no unit", "Write " + value + "s or " + value + "ms.");
            }
        }
    }
}
