package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.spring.internal.discovery.ServiceBalancer;
import java.lang.reflect.Method;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.cloud.loadbalancer.core.NoopServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;

/**
 * Makes Spring Cloud's default load balancer for a service use {@link GossipLoadBalancer}. A
 * balancer that the application defines is left alone.
 *
 * <p>A conditional bean could not detect the application's balancer reliably, because default
 * configurations are registered in no fixed order.
 */
public final class LoadBalancerPostProcessor implements BeanPostProcessor {
    private final String service;
    private final ConfigurableListableBeanFactory beans;

    /** Creates the processor for the context of one called service. */
    public LoadBalancerPostProcessor(String service, ConfigurableListableBeanFactory beans) {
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
                        return newBalancer();
                    }
                },
                service);
    }

    private boolean isSpringsDefault(String name) {
        Method factory = beans.containsBeanDefinition(name)
                        && beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition
                ? definition.getResolvedFactoryMethod()
                : null;
        return factory != null && factory.getDeclaringClass() == LoadBalancerClientConfiguration.class;
    }

    private GossipLoadBalancer newBalancer() {
        return new GossipLoadBalancer(
                beans.getBeanProvider(ServiceInstanceListSupplier.class)
                        .getIfAvailable(NoopServiceInstanceListSupplier::new),
                beans.getBean(ServiceBalancer.class),
                beans.getBean(InstanceLookup.class),
                beans.getBean(CallReporter.class),
                beans.getBean(LoadBalancerZoneConfig.class));
    }
}
