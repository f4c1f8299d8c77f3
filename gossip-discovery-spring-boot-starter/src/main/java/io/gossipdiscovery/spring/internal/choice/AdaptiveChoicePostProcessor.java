package io.gossipdiscovery.spring.internal.choice;

import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.discovery.CallTargets;
import io.gossipdiscovery.spring.internal.settings.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.internal.settings.GossipDiscoveryProperties.Choice;
import io.gossipdiscovery.spring.node.GossipNode;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientConfiguration;
import org.springframework.cloud.loadbalancer.core.NoopServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;

import java.lang.reflect.Method;

/**
 * Gives the default balancer of one service the {@link AdaptiveChoice}.
 *
 * <p>Spring Cloud creates that bean only if the application has no balancer of its own. A bean of
 * ours could not know that, because default configurations are registered in no fixed order.
 */
public final class AdaptiveChoicePostProcessor implements BeanPostProcessor {
    private final String service;
    private final ConfigurableListableBeanFactory beans;

    /** Creates the processor for the context of one called service. */
    public AdaptiveChoicePostProcessor(String service, ConfigurableListableBeanFactory beans) {
        this.service = service;
        this.beans = beans;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (!(bean instanceof RoundRobinLoadBalancer) || !isSpringsDefault(name)) {
            return bean;
        }
        return new RoundRobinLoadBalancer(
                new ObjectProvider<>() {
                    @Override
                    public ServiceInstanceListSupplier getObject() {
                        return choice();
                    }
                },
                service);
    }

    private boolean isSpringsDefault(String name) {
        Method factory =
                beans.containsBeanDefinition(name)
                                && beans.getMergedBeanDefinition(name)
                                        instanceof RootBeanDefinition definition
                        ? definition.getResolvedFactoryMethod()
                        : null;
        return factory != null
                && factory.getDeclaringClass() == LoadBalancerClientConfiguration.class;
    }

    private AdaptiveChoice choice() {
        return new AdaptiveChoice(
                beans.getBeanProvider(ServiceInstanceListSupplier.class)
                        .getIfAvailable(NoopServiceInstanceListSupplier::new),
                beans.getBean(GossipNode.class),
                beans.getBean(ApplicationRouting.class).balancer(),
                beans.getBean(RunningCalls.class).failed(),
                beans.getBean(CallTargets.class),
                beans.getBean(GossipDiscoveryProperties.class).loadBalancer().choice()
                        == Choice.ADAPTIVE);
    }
}
