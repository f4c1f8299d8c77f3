package io.gossipdiscovery.spring.internal.properties;

import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.aot.hint.TypeReference;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Registers the reflection that {@code event-types} and {@code srv:} seeds need in a native image.
 * The hint for seeds is unconditional, because they are usually set only at run time.
 */
final class PropertiesAotProcessor implements BeanFactoryInitializationAotProcessor {
    /** JNDI derives the name of this class from the scheme of a {@code dns:} URL. */
    private static final TypeReference DNS_PROVIDER = TypeReference.of("com.sun.jndi.url.dns.dnsURLContextFactory");

    @Override
    public BeanFactoryInitializationAotContribution processAheadOfTime(ConfigurableListableBeanFactory beans) {
        Class<?>[] eventTypes = Binder.get(beans.getBean("environment", Environment.class))
                .bind(GossipDiscoveryProperties.PREFIX + ".event-types", Class[].class)
                .orElseGet(() -> new Class<?>[0]);
        return (generation, code) -> {
            ReflectionHints hints = generation.getRuntimeHints().reflection();
            new BindingReflectionHintsRegistrar().registerReflectionHints(hints, eventTypes);
            hints.registerType(DNS_PROVIDER, MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS);
        };
    }
}
