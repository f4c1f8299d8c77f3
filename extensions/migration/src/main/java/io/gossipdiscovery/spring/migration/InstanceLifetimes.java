package io.gossipdiscovery.spring.migration;

import io.gossipdiscovery.internal.common.ListChange;
import io.gossipdiscovery.internal.common.LruMap;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Remembers which instances with a {@link SharedInstanceId} gossip has listed, and when the live ones appeared. A
 * registry such as Eureka learns of starts and stops later than gossip does, so this shows whether its list is merely
 * lagging behind. One thread writes, and any thread may read.
 */
final class InstanceLifetimes {
    /**
     * Time that another registry and its caches may need to list a new instance. With the defaults
     * of Eureka and Spring Cloud LoadBalancer, it is up to 135 s.
     */
    static final long NEW_NANOS = TimeUnit.MINUTES.toNanos(3);

    /**
     * The time that this node needs after its start to learn of the existing instances. An instance
     * that appears within this time does not count as newly started, unless its status is STARTING.
     */
    private static final long JOIN_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The maximum number of remembered ids. At the limit, the id that was least recently listed is dropped. */
    private static final int MAX_INSTANCES = 10_000;

    private record Key(String service, String id) {
        Key {
            service = service.toLowerCase(Locale.ROOT);
        }
    }

    /**
     * When a live instance appeared in gossip.
     *
     * @param wasThereBefore whether it was already running when this node started
     */
    private record Seen(boolean wasThereBefore, long nanos) {}

    private final Map<Key, Seen> live = new ConcurrentHashMap<>();

    /** The address at which gossip has last listed each instance. */
    private final Map<Key, String> listed = Collections.synchronizedMap(new LruMap<>(MAX_INSTANCES));

    /** The instances of live members, by address. */
    private final Map<String, List<Instance>> owners = new ConcurrentHashMap<>();

    private List<Member> members = List.of();

    /**
     * Records which instances have appeared or disappeared, given the current members.
     *
     * @param startNanos when this node began to watch the members
     */
    void update(List<Member> latest, long startNanos, long nowNanos) {
        ListChange<Member> change = ListChange.between(members, latest);
        members = latest;
        // Adding comes first, so that a reader never misses an instance that stays.
        Set<Key> current = new HashSet<>();
        for (Instance it : instancesOf(change.after())) {
            owners.merge(
                    addressOf(it),
                    List.of(it),
                    (old, added) -> Stream.concat(old.stream(), added.stream()).toList());
            remember(it).ifPresent(key -> {
                boolean isOld = nowNanos - startNanos < JOIN_NANOS && it.status() != InstanceStatus.STARTING;
                current.add(key);
                live.putIfAbsent(key, new Seen(isOld, nowNanos));
            });
        }
        for (Instance it : instancesOf(change.before())) {
            owners.computeIfPresent(addressOf(it), (address, old) -> {
                List<Instance> others = new ArrayList<>(old);
                others.remove(it);
                return others.isEmpty() ? null : others;
            });
            if (keyOf(it).filter(key -> !current.contains(key)).isPresent()) {
                remember(it).ifPresent(live::remove);
            }
        }
    }

    private static List<Instance> instancesOf(List<Member> members) {
        return members.stream()
                .filter(it -> it.status().isLive())
                .flatMap(it -> it.instances().stream())
                .toList();
    }

    private static String addressOf(Instance instance) {
        return InstanceMatcher.address(instance.host(), instance.port());
    }

    private static Optional<Key> keyOf(Instance instance) {
        return Optional.ofNullable(SharedInstanceId.of(instance)).map(id -> new Key(instance.service(), id));
    }

    private Optional<Key> remember(Instance instance) {
        Optional<Key> key = keyOf(instance);
        key.ifPresent(it -> listed.put(it, addressOf(instance)));
        return key;
    }

    /**
     * Returns whether gossip lists the address of another registry's instance only for other services, and for another
     * process. That registry may have a host name, so the address that gossip had for the instance counts too.
     */
    boolean isAddressTaken(String service, ServiceInstance their) {
        String id = SharedInstanceId.of(their);
        String known = id == null ? null : listed.get(new Key(service, id));
        List<Instance> there = Stream.of(InstanceMatcher.address(their.getHost(), their.getPort()), known)
                .flatMap(it -> it == null ? Stream.empty() : owners.getOrDefault(it, List.of()).stream())
                .toList();
        return !there.isEmpty()
                && there.stream()
                        .noneMatch(it -> it.service().equalsIgnoreCase(service)
                                || (id != null && id.equals(SharedInstanceId.of(it))));
    }

    /**
     * Returns whether gossip has listed an instance. A restart changes the id, so the other registry is out of
     * date if it still lists one that has gone. Its client keeps such a list for as long as its server is down.
     */
    boolean wasListed(String service, String id) {
        return listed.get(new Key(service, id)) != null;
    }

    /**
     * Returns whether an instance has appeared in gossip so recently that the other registry may
     * not list it yet.
     */
    boolean isNew(String service, String id, long nowNanos) {
        Seen seen = live.get(new Key(service, id));
        return seen == null || !seen.wasThereBefore && nowNanos - seen.nanos < NEW_NANOS;
    }
}
