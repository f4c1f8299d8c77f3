package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import io.gossipdiscovery.calls.internal.balancer.CandidateSubset;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.spring.internal.loadbalancer.AnswerReporter;
import io.gossipdiscovery.spring.internal.loadbalancer.CalledService;
import io.gossipdiscovery.spring.internal.properties.FallbackTemplate;
import io.gossipdiscovery.spring.node.GossipNode;
import java.util.List;
import org.slf4j.Logger;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.EmptyResponse;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.client.loadbalancer.RetryableRequestContext;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.NoopServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import org.springframework.cloud.loadbalancer.core.RetryAwareServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.SelectedInstanceCallback;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ZonePreferenceServiceInstanceListSupplier;
import org.springframework.util.function.SingletonSupplier;
import reactor.core.publisher.Mono;

/**
 * Chooses the instance for each call. It runs the application's {@link ServiceInstanceListSupplier} chain once per
 * call, and lets the {@link Balancer} pick from the result. The default and zone preference chains are bypassed, so
 * that the {@code Balancer} can pick from the instances of all priorities. Thread-safe.
 */
final class GossipLoadBalancer implements ReactorServiceInstanceLoadBalancer, AopInfrastructureBean {

    private static final Logger log = BackgroundLog.getLogger(GossipLoadBalancer.class);

    private final GossipNode node;
    private final ServiceBalancer service;
    private final CallReporter reporter;
    private final AnswerReporter answers;
    private final SingletonSupplier<ServiceInstanceListSupplier> chain;

    GossipLoadBalancer(
            GossipNode node,
            ServiceBalancer service,
            CallReporter reporter,
            AnswerReporter answers,
            ObjectProvider<ServiceInstanceListSupplier> suppliers,
            LoadBalancerZoneConfig zone) {
        this.node = node;
        this.service = service;
        this.reporter = reporter;
        this.answers = answers;
        chain = SingletonSupplier.of(() ->
                withoutRetryAndZoneSuppliers(suppliers.getIfAvailable(NoopServiceInstanceListSupplier::new), zone));
    }

    /**
     * Returns the chain without Spring's suppliers for retries and zones, whose work the {@link Balancer} takes over.
     * Compares exact classes, because a subclass may have rules of its own.
     */
    private ServiceInstanceListSupplier withoutRetryAndZoneSuppliers(
            ServiceInstanceListSupplier whole, LoadBalancerZoneConfig zone) {
        ServiceInstanceListSupplier rest = whole;
        while (rest.getClass() == RetryAwareServiceInstanceListSupplier.class
                || rest.getClass() == ZonePreferenceServiceInstanceListSupplier.class && startsWithOurSupplier(rest)) {
            if (rest instanceof ZonePreferenceServiceInstanceListSupplier) {
                service.preferZone(zone.getZone());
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

    @Override
    @SuppressWarnings("rawtypes")
    public Mono<Response<ServiceInstance>> choose(Request request) {
        Mono<List<ServiceInstance>> allowed = allowedFor(request);
        return Mono.deferContextual(context -> {
            WebClientCancellation.reportTo(reporter, request, context);
            return allowed.map(it -> pick(it, triedFor(request)));
        });
    }

    private Mono<List<ServiceInstance>> allowedFor(Request<?> request) {
        ServiceInstanceListSupplier supplier = chain.obtain();
        if (supplier instanceof GossipInstanceSupplier ours) {
            return ours.list(CandidateSubset.ALL);
        }
        return supplier.get(request).next().map(allowed -> {
            // Update the balancer from the catalog, because a chain that is based on DiscoveryClient does not inform it
            // of restarts and priorities.
            service.refreshIfFromGossip(node.catalog());
            return service.balancer().intern(allowed);
        });
    }

    /** Returns where the earlier attempts of Spring's retry or of a gateway have gone. */
    private static List<Target> triedFor(Request<?> request) {
        return request.getContext() instanceof RetryableRequestContext retry
                        && retry.getPreviousServiceInstance() != null
                ? List.of(CalledService.targetOf(retry.getPreviousServiceInstance()))
                : GatewayAttempts.tried(request);
    }

    private Response<ServiceInstance> pick(List<ServiceInstance> allowed, List<Target> tried) {
        ServiceInstance chosen = service.balancer()
                .pick(allowed, tried, it -> answers.passOver(it, allowed), System.nanoTime())
                .orElse(null);
        reporter.follow();
        if (chosen == null) {
            log.warn("No servers available for service: {}", service.service());
            return new EmptyResponse();
        }
        if (!tried.isEmpty()) {
            service.retries.increment();
        }
        if (chain.obtain() instanceof SelectedInstanceCallback callback) {
            callback.selectedServiceInstance(chosen);
        }
        return new DefaultResponse(chosen);
    }
}
