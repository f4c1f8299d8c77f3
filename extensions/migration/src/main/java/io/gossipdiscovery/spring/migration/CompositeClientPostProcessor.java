package io.gossipdiscovery.spring.migration;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;

/**
 * Makes Spring Cloud's composite discovery clients merge the instances from gossip with those from
 * another registry. The composite beans are modified rather than replaced, because Spring Cloud
 * Gateway derives route ids from their class names.
 */
record CompositeClientPostProcessor(ObjectProvider<GossipRegistryMerger> merger)
        implements BeanPostProcessor, AopInfrastructureBean {

    /**
     * Modifies a composite client before its initialization, because afterwards Spring AOP may have
     * wrapped the bean in a proxy.
     */
    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean.getClass() == CompositeDiscoveryClient.class) {
            MergingDiscoveryClient.install((CompositeDiscoveryClient) bean, merger::getObject);
        }
        if (bean.getClass() == ReactiveCompositeDiscoveryClient.class) {
            MergingReactiveDiscoveryClient.install((ReactiveCompositeDiscoveryClient) bean, merger::getObject);
        }
        return bean;
    }
}
