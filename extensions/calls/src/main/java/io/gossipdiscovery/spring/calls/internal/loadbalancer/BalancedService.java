package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import io.gossipdiscovery.calls.internal.NamedBalancer;
import io.gossipdiscovery.calls.internal.NodeCalls;
import io.gossipdiscovery.calls.internal.balancer.CandidateSubset;
import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.BalancerEvent;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.internal.calls.MissingServiceTracker.Found;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.spring.internal.loadbalancer.BalancerLog;
import io.gossipdiscovery.spring.internal.loadbalancer.CalledService;
import io.gossipdiscovery.spring.internal.node.CallingNode;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RetryableRequestContext;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Mono;

/** Adds the priorities, the fallback and the statistics of a {@link ServiceBalancer} to the starter's calls. Thread-safe. */
public final class BalancedService implements CalledService.Choices, CalledService.Listener {
    private final CallingNode node;
    private final CalledService called;
    private final NamedBalancer named;
    private final BalancerLog log;
    private final ServiceBalancer instances;
    private final SupplierChains chains;
    private final FallbackCheck fallbackCheck;

    public BalancedService(
            CallingNode node, ServiceBalancer instances, SupplierChains chains, FallbackCheck fallbackCheck) {
        this.node = node;
        this.instances = instances;
        this.chains = chains;
        this.fallbackCheck = fallbackCheck;
        named = new NamedBalancer(instances.balancer(), instances::hasFallenBack);
        named.attach();
        log = new BalancerLog(instances.service(), node);
        called = new CalledService(node, instances.balancer().engine(), this, this);
    }

    /** Returns the starter's object for the service, which uses this one for its choices and as its listener. */
    public CalledService called() {
        return called;
    }

    @Override
    public ServiceInstanceListSupplier replace(ServiceInstanceListSupplier predefined, Class<?> configuration) {
        return chains.rebuild(predefined, configuration);
    }

    @Override
    public ServiceInstanceListSupplier neededPartOf(ServiceInstanceListSupplier chain) {
        return chains.withoutRetriesAndZones(chain);
    }

    @Override
    public Mono<ServiceInstance> choose(ServiceInstanceListSupplier chain, Request<?> request) {
        Mono<List<ServiceInstance>> allowed = allowedBy(chain, request);
        return Mono.deferContextual(context -> {
            WebClientCancellation.reportTo(called, request, context);
            return allowed.mapNotNull(it -> pick(it, triedFor(request)));
        });
    }

    private Mono<List<ServiceInstance>> allowedBy(ServiceInstanceListSupplier chain, Request<?> request) {
        if (chain instanceof GossipInstanceSupplier ours) {
            return ours.list(CandidateSubset.ALL);
        }
        return chain.get(request).next().map(allowed -> {
            // Update the balancer from the catalog, because a chain that is based on DiscoveryClient does not inform it
            // of restarts and priorities.
            instances.refreshIfFromGossip(node.catalog());
            return instances.balancer().intern(allowed);
        });
    }

    /** Returns where the earlier attempts of Spring's retry or of a gateway have gone. */
    private static List<Target> triedFor(Request<?> request) {
        return request.getContext() instanceof RetryableRequestContext retry
                        && retry.getPreviousServiceInstance() != null
                ? List.of(CalledService.targetOf(retry.getPreviousServiceInstance()))
                : GatewayAttempts.tried(request);
    }

    private @Nullable ServiceInstance pick(List<ServiceInstance> allowed, List<Target> tried) {
        fallbackCheck.connectIfNeeded(instances);
        ServiceInstance chosen =
                instances.balancer().pick(allowed, tried, System.nanoTime()).orElse(null);
        if (chosen != null && !tried.isEmpty()) {
            instances.retries.increment();
        }
        return chosen;
    }

    @Override
    public boolean isFallback(ServiceInstance instance) {
        return instances.isFallback(instance);
    }

    @Override
    public void chosen(Request<?> request, ServiceInstance instance) {
        if (instances.isFallback(instance)) {
            instances.fallbackCalls.increment();
        }
        GatewayAttempts.add(new GatewayAttempts.Attempt(called, request, instance));
    }

    @Override
    public Call.Listener started(ServiceInstance instance, long nowNanos) {
        return instances.balancer().count(instance, nowNanos).andThen((end, endNanos) -> ended(instance, end));
    }

    private void ended(ServiceInstance instance, Call.End end) {
        ConnectionFailure failure = end.failure();
        if (instances.isFallback(instance)) {
            // A misspelled name has a fallback too, but nothing accepts a connection there.
            boolean isAbsent = failure == ConnectionFailure.UNKNOWN_HOST || failure == ConnectionFailure.REFUSED;
            called.found(isAbsent ? Found.NOWHERE : Found.AT_FALLBACK);
        }
        instances.answeredBy(failure != null || end.outcome().isUnanswered() ? null : instance);
        if (end.outcome() == Outcome.SUCCESS) {
            fallbackCheck.succeeded(instances);
        }
        BalancerEvent event = end.event();
        if (event != null && event.kind() == BalancerEvent.Kind.EJECTED) {
            instances.ejections.increment();
            log.ejected(event.target(), ConnectionFailure.valueOf(event.text()));
        }
    }

    @Override
    public void foundNoInstance(long nowNanos) {
        instances.balancer().countNoInstance(nowNanos);
        instances.answeredBy(null);
    }

    @Override
    public void nodeStarted() {
        if (node.running().orElse(null) instanceof Node member) {
            NodeCalls.of(member).announce(named);
        }
    }
}
