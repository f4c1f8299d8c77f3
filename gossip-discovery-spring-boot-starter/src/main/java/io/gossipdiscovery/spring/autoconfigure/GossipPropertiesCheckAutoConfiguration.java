package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.internal.properties.FrozenSwitches;
import io.gossipdiscovery.spring.internal.properties.UnknownPropertiesCheck;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Reports unknown and conflicting properties. It applies even if gossip is disabled, so that a
 * property which is meant to protect calls is never ignored silently.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@Import(GossipPropertiesCheckAutoConfiguration.SwitchesRegistrar.class)
public final class GossipPropertiesCheckAutoConfiguration {

    @Bean("gossip.unknownPropertiesCheck")
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    @RegisterReflectionForBinding(GossipDiscoveryProperties.class)
    UnknownPropertiesCheck gossipUnknownPropertiesCheck(ConfigurableApplicationContext context) {
        return new UnknownPropertiesCheck(context);
    }

    /** Puts the switches into a bean definition, where processing ahead of time preserves them. */
    record SwitchesRegistrar(Environment environment) implements ImportBeanDefinitionRegistrar {
        @Override
        public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
            if (!SpringProperties.getFlag(AbstractAotProcessor.AOT_PROCESSING)) {
                return;
            }
            registry.registerBeanDefinition(
                    "gossip.frozenSwitches",
                    BeanDefinitionBuilder.rootBeanDefinition(FrozenSwitches.class)
                            .addConstructorArgValue(FrozenSwitches.read(environment))
                            .getBeanDefinition());
        }
    }
}
