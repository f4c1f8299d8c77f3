package io.gossipdiscovery.spring.internal.lane;

import static io.gossipdiscovery.spring.internal.properties.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import io.gossipdiscovery.spring.internal.properties.OldRegistryOptOutCheck;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Stops a lane instance that would also register in another registry, where it would get
 * everybody's calls. It runs before any bean exists that could register.
 */
public final class OtherRegistryCheck implements BeanFactoryPostProcessor {

    private final Environment environment;

    public OtherRegistryCheck(Environment environment) {
        this.environment = environment;
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        if (!StringUtils.hasText(environment.getProperty(PREFIX + ".lane"))) {
            return;
        }
        for (String name : beans.getBeanNamesForType(ServiceRegistry.class, true, false)) {
            Class<?> type = beans.getType(name, false);
            if (type != null
                    && !type.getName().startsWith("io.gossipdiscovery.spring.")
                    && !OldRegistryOptOutCheck.staysOutOf(type, environment)) {
                throw new InvalidGossipPropertyException(
                        PREFIX + ".lane",
                        "is set, but this application would also register through "
                                + type.getSimpleName()
                                + ", and would get ordinary calls from there",
                        "Turn that registration off, for example with eureka.client.register-with-eureka=false or spring.cloud.consul.discovery.register=false.");
            }
        }
    }
}
