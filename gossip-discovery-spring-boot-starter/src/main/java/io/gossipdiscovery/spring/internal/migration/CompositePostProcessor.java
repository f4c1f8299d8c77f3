package io.gossipdiscovery.spring.internal.migration;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;

/** Replaces Spring Cloud's composite clients by merging ones, if there is another registry. */
public final class CompositePostProcessor implements BeanPostProcessor {
    private final ObjectProvider<Migration> migration;

    public CompositePostProcessor(ObjectProvider<Migration> migration) {
        this.migration = migration;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean.getClass() == CompositeDiscoveryClient.class) {
            return MergingDiscoveryClient.replace(
                    (CompositeDiscoveryClient) bean, migration::getObject);
        }
        if (bean.getClass() == ReactiveCompositeDiscoveryClient.class) {
            return MergingReactiveDiscoveryClient.replace(
                    (ReactiveCompositeDiscoveryClient) bean, migration::getObject);
        }
        return bean;
    }
}
