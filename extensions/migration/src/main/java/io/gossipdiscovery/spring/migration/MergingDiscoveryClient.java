package io.gossipdiscovery.spring.migration;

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
 * Returns the instances of gossip and of another registry, as {@link InstanceListMerger} describes.
 * Spring Cloud's composite client would return only the first list that is not empty.
 */
final class MergingDiscoveryClient extends CompositeDiscoveryClient {
    private final CompositeMembers<DiscoveryClient> clients;
    private final GossipRegistryMerger merger;
    private final MergedListCache lists;

    private MergingDiscoveryClient(
            List<DiscoveryClient> all,
            CompositeMembers<DiscoveryClient> clients,
            GossipRegistryMerger merger,
            @Nullable Duration kept) {
        super(new ArrayList<>(all));
        this.clients = clients;
        this.merger = merger;
        this.lists = merger.newLists(clients.prefersGossip(), kept);
    }

    /** If the composite has gossip and another registry, makes a merging client its only member. */
    static void install(CompositeDiscoveryClient composite, Supplier<GossipRegistryMerger> merger) {
        List<DiscoveryClient> all = composite.getDiscoveryClients();
        CompositeMembers.of(all, GossipDiscoveryClient.class, SimpleDiscoveryClient.class)
                .map(members -> new MergingDiscoveryClient(all, members, merger.get(), null))
                .ifPresent(
                        merging -> {
                            all.clear();
                            all.add(merging);
                        });
    }

    /**
     * Returns a client for the load balancer of one service, which keeps the other registry's
     * answer for a time.
     */
    DiscoveryClient withCache(Duration time) {
        return new MergingDiscoveryClient(getDiscoveryClients(), clients, merger, time);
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
            theirs = first(clients.others(), merger.nameInOtherRegistry(service));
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
