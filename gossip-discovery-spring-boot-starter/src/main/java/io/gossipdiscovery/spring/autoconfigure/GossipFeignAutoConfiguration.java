package io.gossipdiscovery.spring.autoconfigure;

import feign.Capability;

import io.gossipdiscovery.spring.internal.loadbalancer.Resender;
import io.gossipdiscovery.spring.internal.loadbalancer.ResendingFeignCapability;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/** Lets Feign clients retry on another instance if they cannot connect. */
@AutoConfiguration(after = GossipLoadBalancerAutoConfiguration.class)
@ConditionalOnClass(Capability.class)
@ConditionalOnBean(Resender.class)
public final class GossipFeignAutoConfiguration {
    @Bean
    @ConditionalOnMissingBean
    ResendingFeignCapability resendingFeignCapability(Resender resender) {
        return new ResendingFeignCapability(resender);
    }
}
