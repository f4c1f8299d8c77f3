package io.gossipdiscovery.spring.internal.registration;

import io.gossipdiscovery.internal.catalog.records.InstanceHostValidator;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.spring.registration.GossipRegistration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.SmartLifecycle;

/**
 * Registers instances of this application, so that other nodes find them. Thread-safe.
 *
 * <p>An operator can override the status of an instance with {@link #setStatus}, for example
 * through the {@code serviceregistry} endpoint. Setting {@link #CANCEL_OVERRIDE} removes the
 * override. For an automatically registered instance, setting {@code UP} also removes it, so that
 * the status follows the application's readiness again.
 *
 * <p>At shutdown, an instance that is {@code UP} becomes {@code DRAINING}. Any other status is left
 * unchanged.
 */
// Not final, so that Spring AOP can create a class-based proxy if an aspect matches this bean.
public class GossipServiceRegistry implements ServiceRegistry<GossipRegistration>, SmartLifecycle {
    /** Value for {@link #setStatus} that removes a status override. */
    public static final String CANCEL_OVERRIDE = "CANCEL_OVERRIDE";

    /** Maximum time to wait for other nodes to acknowledge this application's registration. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(2);

    private static final Logger log = LoggerFactory.getLogger(GossipServiceRegistry.class);

    private final GossipNode node;
    private final Map<Instance.Key, GossipRegistration> registered = new LinkedHashMap<>();
    private final Map<Instance.Key, InstanceStatus> overrides = new HashMap<>();
    private final Set<Instance.Key> stopping = new HashSet<>();

    /** The automatic registrations of each application context that uses this registry. */
    private final List<List<GossipRegistration>> automatic = new ArrayList<>();

    private boolean running;

    public GossipServiceRegistry(GossipNode node) {
        this.node = node;
    }

    /**
     * Registers an instance, or replaces the one with the same service and id. If the node has not
     * started yet, the instance is registered when it starts.
     *
     * @throws IllegalArgumentException if this node's instances exceed the metadata size limit
     */
    @Override
    public synchronized void register(@Nullable GossipRegistration registration) {
        if (registration == null) {
            return;
        }
        stopping.remove(registration.instance().key());
        publish(registration);
        registered.put(registration.instance().key(), registration);
        RegistrationState.of(registration).onMetadataChange(() -> update(registration));
    }

    /**
     * Replaces the automatic registrations of a context in one change. If it throws, nothing
     * changes.
     *
     * @throws IllegalArgumentException if this node's instances exceed the metadata size limit
     */
    synchronized void replace(List<GossipRegistration> old, List<GossipRegistration> added) {
        List<Instance.Key> removed = new ArrayList<>(registered.keySet());
        removed.removeIf(key -> !old.contains(registered.get(key)));
        List<Instance> instances = new ArrayList<>();
        for (GossipRegistration registration : added) {
            Instance own = registration.instance();
            removed.remove(own.key());
            instances.add(own.withStatus(overrides.getOrDefault(own.key(), own.status())));
        }
        node.running().ifPresent(running -> running.replace(removed, instances));
        automatic.remove(old);
        automatic.add(added);
        removed.forEach(registered::remove);
        removed.forEach(stopping::remove);
        for (GossipRegistration registration : added) {
            stopping.remove(registration.instance().key());
            registered.put(registration.instance().key(), registration);
            RegistrationState.of(registration).onMetadataChange(() -> update(registration));
        }
    }

    /**
     * Returns why other nodes would reject the addresses of an instance, or empty if the addresses
     * are acceptable.
     */
    Optional<String> forbiddenHost(Instance instance) {
        return node.running()
                .map(running -> running.self().address())
                .flatMap(self -> InstanceHostValidator.at(self).problem(instance));
    }

    /** Publishes changes of a registration. Does nothing if it is not registered. */
    synchronized void update(GossipRegistration registration) {
        if (registered.get(registration.instance().key()) == registration) {
            publish(registration);
        }
    }

    /** Takes a registration out of service until an operator changes its status. */
    synchronized void takeOutOfService(GossipRegistration registration) {
        overrides.put(registration.instance().key(), InstanceStatus.OUT_OF_SERVICE);
        update(registration);
    }

    /** Transfers an operator's status override to the instance that replaces another one. */
    synchronized void moveOverride(Instance.Key from, Instance.Key to) {
        InstanceStatus status = overrides.remove(from);
        if (status != null) {
            overrides.put(to, status);
        }
    }

    /**
     * Marks a registration as stopping. From now on, callers see {@code DRAINING} in place of
     * {@code UP}.
     */
    synchronized void drain(GossipRegistration registration) {
        if (registered.containsKey(registration.instance().key())) {
            stopping.add(registration.instance().key());
            publish(registration);
        }
    }

    /** Waits up to 2 seconds for all other nodes to learn of this application's instances. */
    void awaitVisible() {
        node.running()
                .ifPresent(running -> running.awaitVisible(1, MAX_WAIT)
                        .handle((seen, e) -> "ended") // ignore errors, e.g. on stop
                        .join());
    }

    @Override
    public synchronized void deregister(@Nullable GossipRegistration registration) {
        if (registration == null) {
            return;
        }
        Instance instance = registration.instance();
        registered.remove(instance.key());
        overrides.remove(instance.key());
        stopping.remove(instance.key());
        node.running().ifPresent(running -> running.deregister(instance));
    }

    /**
     * Overrides the status of a registered instance. If the override of the application's main
     * instance is canceled, the overrides of the application's additional services are canceled
     * too.
     *
     * @param status case-insensitive {@link InstanceStatus} name, or {@link #CANCEL_OVERRIDE}
     * @throws IllegalArgumentException if the status is unknown or the instance is not registered
     */
    @Override
    public synchronized void setStatus(GossipRegistration registration, String status) {
        Instance.Key key = registration.instance().key();
        GossipRegistration known = registered.get(key);
        if (known == null) {
            throw new IllegalArgumentException(key + " is not registered");
        }
        String name = status.trim().toUpperCase(Locale.ROOT);
        List<GossipRegistration> application =
                automatic.stream().filter(it -> it.contains(known)).findFirst().orElse(List.of());
        boolean isPromotion = name.equals(InstanceStatus.UP.name()) && !application.isEmpty();
        if (isPromotion || name.equals(CANCEL_OVERRIDE)) {
            for (GossipRegistration it : application.indexOf(known) == 0 ? application : List.of(known)) {
                overrides.remove(it.instance().key());
                update(it);
            }
        } else {
            overrides.put(key, parse(name).orElseThrow(() -> unknown(status)));
            publish(known);
        }
        log.info("An operator set the status of {} to {}", key, name);
    }

    /** Returns the status with the given name, ignoring case. */
    private static Optional<InstanceStatus> parse(String name) {
        return Arrays.stream(InstanceStatus.values())
                .filter(status -> status.name().equalsIgnoreCase(name.trim()))
                .findFirst();
    }

    private static IllegalArgumentException unknown(String status) {
        return new IllegalArgumentException("'%s' is not a status. Use one of %s, or %s"
                .formatted(status, Arrays.toString(InstanceStatus.values()), CANCEL_OVERRIDE));
    }

    /**
     * Returns the status that callers see, or {@code UNKNOWN} if the instance is not registered.
     */
    @Override
    @SuppressWarnings("unchecked") // The interface lets the caller choose the type.
    public synchronized <T> T getStatus(GossipRegistration registration) {
        GossipRegistration known = registered.get(registration.instance().key());
        InstanceStatus status = known == null ? InstanceStatus.UNKNOWN : visibleStatus(known);
        return (T) status.name();
    }

    /** Returns the status that an operator set for an instance. */
    public synchronized Optional<InstanceStatus> override(Instance.Key key) {
        return Optional.ofNullable(overrides.get(key));
    }

    /** Deregisters all instances. */
    @Override
    public synchronized void close() {
        List.copyOf(registered.values()).forEach(this::deregister);
    }

    /**
     * Publishes the instances that were registered before the node started. If the application
     * context is restarting, first drops the instances that its shutdown had marked as draining.
     */
    @Override
    public synchronized void start() {
        registered.values().removeIf(known -> isStopping(known.instance()));
        stopping.clear();
        registered.values().forEach(this::publish);
        running = true;
    }

    @Override
    public synchronized void stop() {
        running = false;
    }

    @Override
    public synchronized boolean isRunning() {
        return running;
    }

    /** Starts directly after the node. */
    @Override
    public int getPhase() {
        return GossipNode.PHASE + 1;
    }

    private void publish(GossipRegistration registration) {
        Instance instance = registration.instance().withStatus(visibleStatus(registration));
        node.running().ifPresent(running -> running.register(instance));
    }

    private InstanceStatus visibleStatus(GossipRegistration registration) {
        Instance own = registration.instance();
        InstanceStatus status = overrides.getOrDefault(own.key(), own.status());
        return isStopping(own) && status == InstanceStatus.UP ? InstanceStatus.DRAINING : status;
    }

    private boolean isStopping(Instance own) {
        return stopping.contains(own.key()) || own.status() == InstanceStatus.DRAINING;
    }
}
