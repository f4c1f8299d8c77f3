package io.gossipdiscovery.spring.internal.loadbalancer;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientConfiguration;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Replaces Spring Cloud's default load balancer for a service with an {@link AnsweringRoundRobin}. A load balancer that
 * the application defines is left alone. A conditional bean could not detect it reliably, because default configurations
 * are registered in no fixed order.
 */
public final class RoundRobinPostProcessor implements BeanPostProcessor, AopInfrastructureBean {
    private final ConfigurableApplicationContext context;
    private final String service;

    /** Creates the processor for the context of one called service. */
    public RoundRobinPostProcessor(ConfigurableApplicationContext context, String service) {
        this.context = context;
        this.service = service;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof RoundRobinLoadBalancer
                && configurationOf(name, context) == LoadBalancerClientConfiguration.class) {
            AnswerReporter answers = context.getBean(AnswerReporter.class);
            if (answers.avoidsUnresponsive()) {
                return new AnsweringRoundRobin(
                        context.getBeanProvider(ServiceInstanceListSupplier.class), service, answers);
            }
        }
        return bean;
    }

    /** Returns the class whose method has created a bean, if any. */
    public static @Nullable Class<?> configurationOf(String name, ConfigurableApplicationContext context) {
        Method factory = context.containsBeanDefinition(name)
                        && context.getBeanFactory().getMergedBeanDefinition(name)
                                instanceof RootBeanDefinition definition
                ? definition.getResolvedFactoryMethod()
                : null;
        return factory == null ? null : factory.getDeclaringClass();
    }
}
