package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.spring.discovery.GossipDiscoveryClient;
import io.gossipdiscovery.spring.internal.loadbalancer.InstanceLookup.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClient;
import org.springframework.cloud.loadbalancer.core.DiscoveryClientServiceInstanceListSupplier;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

/**
 * Answers a blocking lookup of one service with the instances that its balancer offers. Other
 * lookups are passed through. {@link InstanceLookup} explains how it is called.
 */
final class BalancerDiscoveryClient implements DiscoveryClient {

    private final DiscoveryClient client;
    private final InstanceLookup lookup;
    private final String name;
    private final Runnable update;
    private final @Nullable Mono<Void> directUpdate;
    private final boolean isStandard;

    BalancerDiscoveryClient(
            DiscoveryClient client,
            InstanceLookup lookup,
            Optional<Supplier<List<Candidate<ServiceInstance>>>> merged) {
        this.client = client;
        this.lookup = lookup;
        name = lookup.service.service();
        update = merged.isPresent()
                ? () -> lookup.service.useMerged(merged.get().get())
                : () -> lookup.use(client.getInstances(name));
        directUpdate = hasNoOtherRegistry(client) ? Mono.fromRunnable(update) : null;
        isStandard = merged.isPresent() || directUpdate != null;
    }

    private static boolean hasNoOtherRegistry(DiscoveryClient client) {
        return client.getClass() == CompositeDiscoveryClient.class
                && InstanceLookup.hasOnly(
                        ((CompositeDiscoveryClient) client).getDiscoveryClients(),
                        GossipDiscoveryClient.class,
                        SimpleDiscoveryClient.class);
    }

    @Override
    public List<ServiceInstance> getInstances(String service) {
        if (!service.equals(name)) {
            lookup.asksForOtherServices = true;
            return client.getInstances(service);
        }
        if (isStandard
                && !lookup.hasStandardClient
                && InstanceLookup.STACK.getCallerClass() == DiscoveryClientServiceInstanceListSupplier.class) {
            lookup.hasStandardClient = true;
        }
        Optional<Scope> ofRun = lookup.joinRun(directUpdate);
        update.run();
        Scope scope =
                ofRun.orElseGet(() -> lookup.widestScope(() -> IncomingRequest.isFailoverOf(name, Context.empty())));
        // A supplier may change the list, as it can with other registries.
        return new ArrayList<>(lookup.offer(scope));
    }

    @Override
    public List<String> getServices() {
        return client.getServices();
    }

    @Override
    public String description() {
        return client.description();
    }
}
