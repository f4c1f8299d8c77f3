package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import io.gossipdiscovery.spring.internal.loadbalancer.AnswerReporter;
import io.gossipdiscovery.spring.internal.loadbalancer.RoundRobinPostProcessor;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RequestBasedStickySessionServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.core.SameInstancePreferenceServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplierBuilder;
import org.springframework.cloud.loadbalancer.core.WeightedServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ZonePreferenceServiceInstanceListSupplier;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Replaces Spring Cloud's default load balancer for a service with a {@link GossipLoadBalancer}, and rebuilds its
 * predefined supplier chain on a {@link GossipInstanceSupplier}. Beans that the application defines are left alone.
 *
 * <p>A conditional bean could not detect the application's beans reliably, because default configurations are
 * registered in no fixed order.
 */
public final class LoadBalancerPostProcessor implements BeanPostProcessor, AopInfrastructureBean {

    /**
     * The functions that rebuild Spring's predefined supplier chains, keyed by the class of the outermost supplier.
     * Only chains that prefer some instances without forbidding any are included.
     */
    private static final Map<Class<?>, UnaryOperator<ServiceInstanceListSupplierBuilder>> CHAINS = Map.of(
            CachingServiceInstanceListSupplier.class, builder -> builder,
            ZonePreferenceServiceInstanceListSupplier.class, builder -> builder.withZonePreference(),
            WeightedServiceInstanceListSupplier.class, builder -> builder.withWeighted(),
            RequestBasedStickySessionServiceInstanceListSupplier.class,
                    builder -> builder.withRequestBasedStickySession(),
            SameInstancePreferenceServiceInstanceListSupplier.class, builder -> builder.withSameInstancePreference());

    private final ConfigurableApplicationContext context;

    /** Creates the processor for the context of one called service. */
    public LoadBalancerPostProcessor(ConfigurableApplicationContext context) {
        this.context = context;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        Class<?> configuration = RoundRobinPostProcessor.configurationOf(name, context);
        if (configuration == null || configuration.getNestHost() != LoadBalancerClientConfiguration.class) {
            return bean;
        }
        if (bean instanceof RoundRobinLoadBalancer) {
            return new GossipLoadBalancer(
                    context.getBean(NodeLifecycle.class),
                    context.getBean(ServiceBalancer.class),
                    context.getBean(CallReporter.class),
                    context.getBean(AnswerReporter.class),
                    context.getBeanProvider(ServiceInstanceListSupplier.class),
                    context.getBean(LoadBalancerZoneConfig.class));
        }
        UnaryOperator<ServiceInstanceListSupplierBuilder> rule = CHAINS.get(bean.getClass());
        if (rule == null) {
            return bean;
        }
        var chain = (DelegatingServiceInstanceListSupplier) bean;
        ServiceInstanceListSupplier discovery =
                chain instanceof CachingServiceInstanceListSupplier ? chain : chain.getDelegate();
        boolean isReactive = configuration == LoadBalancerClientConfiguration.ReactiveSupportConfiguration.class;
        return GossipInstanceSupplier.replacing(discovery, isReactive, context)
                .map(it -> rule.apply(ServiceInstanceListSupplier.builder().withBase(it))
                        .build(context))
                .orElse(chain);
    }
}
