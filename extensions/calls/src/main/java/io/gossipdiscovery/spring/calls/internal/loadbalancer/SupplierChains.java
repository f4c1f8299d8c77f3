package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.spring.internal.properties.FallbackTemplate;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RequestBasedStickySessionServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RetryAwareServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.SameInstancePreferenceServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplierBuilder;
import org.springframework.cloud.loadbalancer.core.WeightedServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ZonePreferenceServiceInstanceListSupplier;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Adapts Spring's supplier chains so that a {@link ServiceBalancer} can pick from the instances of all priorities.
 *
 * @param context the context of the called service
 */
public record SupplierChains(ServiceBalancer service, ConfigurableApplicationContext context) {
    private static final Logger log = BackgroundLog.getLogger(SupplierChains.class);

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

    /** Rebuilds a predefined chain on a {@link GossipInstanceSupplier}, if that keeps its rules. */
    ServiceInstanceListSupplier rebuild(ServiceInstanceListSupplier predefined, Class<?> configuration) {
        UnaryOperator<ServiceInstanceListSupplierBuilder> rule = CHAINS.get(predefined.getClass());
        if (rule == null) {
            return predefined;
        }
        var chain = (DelegatingServiceInstanceListSupplier) predefined;
        ServiceInstanceListSupplier discovery =
                chain instanceof CachingServiceInstanceListSupplier ? chain : chain.getDelegate();
        boolean isReactive = configuration == LoadBalancerClientConfiguration.ReactiveSupportConfiguration.class;
        return GossipInstanceSupplier.replacing(discovery, isReactive, context)
                .map(it -> rule.apply(ServiceInstanceListSupplier.builder().withBase(it))
                        .build(context))
                .orElse(chain);
    }

    /**
     * Returns the chain without Spring's suppliers for retries and zones, whose work the balancer takes over. Compares
     * exact classes, because a subclass may have rules of its own.
     */
    ServiceInstanceListSupplier withoutRetriesAndZones(ServiceInstanceListSupplier whole) {
        ServiceInstanceListSupplier rest = whole;
        while (rest.getClass() == RetryAwareServiceInstanceListSupplier.class
                || (rest.getClass() == ZonePreferenceServiceInstanceListSupplier.class
                        && startsWithOurSupplier(rest))) {
            if (rest instanceof ZonePreferenceServiceInstanceListSupplier) {
                service.preferZone(context.getBean(LoadBalancerZoneConfig.class).getZone());
            }
            rest = ((DelegatingServiceInstanceListSupplier) rest).getDelegate();
        }
        if (service.fallback() != null && !startsWithOurSupplier(rest)) {
            log.warn(
                    "Calls to {} do not use {}, because the fallback would bypass the rules of the application's instance supplier or discovery client",
                    service.service(),
                    FallbackTemplate.PROPERTY);
        }
        return rest;
    }

    private static boolean startsWithOurSupplier(ServiceInstanceListSupplier chain) {
        return chain instanceof DelegatingServiceInstanceListSupplier outer
                ? startsWithOurSupplier(outer.getDelegate())
                : chain instanceof GossipInstanceSupplier;
    }
}
