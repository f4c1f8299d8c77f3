package io.gossipdiscovery.spring.internal.loadbalancer;

import static org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory.NAMESPACE;
import static org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory.PROPERTY_NAME;

import io.gossipdiscovery.internal.common.Limits;
import java.util.Map;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches in the context of a called name if a service can have that name. Each bean that reads the name needs this
 * condition, because the name may come from a request.
 *
 * <p>{@link LoadBalancerClientFactory#getName} would turn {@code ${db.password}} into the password. Spring reads the name
 * in the same way, and would create a second context for the password, in which this condition would match. The condition
 * therefore also defuses the placeholders, before any bean is created.
 */
public final class OnServiceNameCondition implements Condition {

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        MutablePropertySources sources = ((ConfigurableEnvironment) context.getEnvironment()).getPropertySources();
        PropertySource<?> source = sources.get(NAMESPACE);
        if (source == null || !(source.getProperty(PROPERTY_NAME) instanceof String name)) {
            return false;
        }
        sources.replace(NAMESPACE, new MapPropertySource(NAMESPACE, Map.of(PROPERTY_NAME, name.replace("${", "?{"))));
        return Limits.canNameService(name);
    }
}
