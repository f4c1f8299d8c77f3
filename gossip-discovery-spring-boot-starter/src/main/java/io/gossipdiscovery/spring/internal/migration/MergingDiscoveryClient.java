package io.gossipdiscovery.spring.internal.migration;

import io.gossipdiscovery.spring.discovery.GossipDiscoveryClient;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClient;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Returns the instances of gossip and of another registry, as {@link Merge} describes. Spring
 * Cloud's composite client would return only the first list that is not empty.
 */
public final class MergingDiscoveryClient extends CompositeDiscoveryClient {
    private final Clients<DiscoveryClient> clients;
    private final Migration migration;
    private final MergedLists lists;

    private MergingDiscoveryClient(
            List<DiscoveryClient> all,
            Clients<DiscoveryClient> clients,
            Migration migration,
            @Nullable Duration kept) {
        super(new ArrayList<>(all));
        this.clients = clients;
        this.migration = migration;
        this.lists = migration.newLists(clients.prefersGossip(), kept);
    }

    /** Returns the composite itself unless it has gossip and another registry. */
    static CompositeDiscoveryClient replace(
            CompositeDiscoveryClient composite, Supplier<Migration> migration) {
        List<DiscoveryClient> all = composite.getDiscoveryClients();
        return Clients.of(all, GossipDiscoveryClient.class, SimpleDiscoveryClient.class)
                .<CompositeDiscoveryClient>map(
                        it -> new MergingDiscoveryClient(all, it, migration.get(), null))
                .orElse(composite);
    }

    /**
     * Returns a client for the load balancer of one service, which keeps the other registry's
     * answer for a time.
     */
    public DiscoveryClient keeping(Duration time) {
        return new MergingDiscoveryClient(getDiscoveryClients(), clients, migration, time);
    }

    @Override
    public List<ServiceInstance> getInstances(String service) {
        List<ServiceInstance> found = first(clients.before(), service);
        if (found.isEmpty()) {
            found = lists.known(service);
        }
        if (found.isEmpty()) {
            found = ask(service);
        }
        return found.isEmpty() ? first(clients.after(), service) : found;
    }

    private List<ServiceInstance> ask(String service) {
        List<ServiceInstance> theirs;
        try {
            theirs = first(clients.others(), migration.nameInOtherRegistry(service));
        } catch (RuntimeException e) {
            List<ServiceInstance> rest = lists.failed(service, e);
            if (rest.isEmpty()) {
                throw e;
            }
            return rest;
        }
        return lists.answered(service, theirs);
    }

    private static List<ServiceInstance> first(List<DiscoveryClient> clients, String service) {
        for (DiscoveryClient client : clients) {
            List<ServiceInstance> found = client.getInstances(service);
            if (found != null && !found.isEmpty()) {
                return found;
            }
        }
        return List.of();
    }
}
