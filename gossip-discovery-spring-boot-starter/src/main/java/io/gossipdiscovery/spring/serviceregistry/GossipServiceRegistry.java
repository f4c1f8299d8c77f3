package io.gossipdiscovery.spring.serviceregistry;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.common.TextSanitizer;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.node.GossipNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.SmartLifecycle;

/**
 * Registers instances of this application, so that other nodes find them, and decides which status they see.
 * Thread-safe.
 *
 * <p>An operator can override the status of an instance with {@link #setStatus}, for example
 * through the {@code serviceregistry} endpoint. Setting {@link #CANCEL_OVERRIDE} removes the
 * override. For an automatically registered instance, setting {@code UP} also removes it, so that
 * the status follows the application's readiness again.
 *
 * <p>At shutdown, an instance that is {@code UP} becomes {@code DRAINING}. Any other status is left
 * unchanged.
 *
 * @since 0.1.0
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

    /** The state of each application context that registers automatically, by its main registration. */
    private final Map<GossipRegistration, Application> applications = new HashMap<>();

    /** Whether the context that owns the node is shutting down. */
    private boolean isDraining;

    private boolean running;

    /** The automatic registrations of an application context, and what it contributes to their status. */
    record Application(
            List<GossipRegistration> registrations,
            InstanceStatus readiness,
            List<InstanceStatus> checks,
            boolean isStopping) {

        List<Instance.Key> keys() {
            return registrations.stream().map(it -> it.instance().key()).toList();
        }
    }

    /** Creates a registry that publishes instances through the given node. */
    @UnstableApi
    public GossipServiceRegistry(GossipNode node) {
        this.node = node;
    }

    /**
     * Registers an instance, or replaces the one with the same service and id. If the node has not
     * started yet, the instance is registered when it starts. An instance that replaces an automatic
     * registration follows the application's readiness and health in the same way, but not later
     * changes of its properties. Any other instance keeps the status with which it is registered.
     *
     * @throws IllegalArgumentException if this node's instances exceed the metadata size limit
     */
    @Override
    public synchronized void register(@Nullable GossipRegistration registration) {
        if (registration == null) {
            return;
        }
        publish(registration);
        add(registration);
    }

    /**
     * Replaces the automatic registrations of a context in one change. If it throws, nothing
     * is registered.
     *
     * @throws IllegalArgumentException if this node's instances exceed the metadata size limit
     */
    synchronized void replace(GossipRegistration main, Application application) {
        Application before = applications.getOrDefault(main, application);
        List<Instance.Key> removed = new ArrayList<>(registered.keySet());
        removed.removeIf(key -> !before.registrations().contains(registered.get(key)));
        applications.put(main, application);
        List<Instance> added =
                application.registrations().stream().map(this::asPublished).toList();
        node.running().ifPresent(running -> running.replace(removed, added));
        removed.forEach(registered::remove);
        application.registrations().forEach(this::add);
    }

    /** Publishes a change of a context's readiness or checks, or the start of its shutdown. Registers nothing. */
    synchronized void update(GossipRegistration main, Application application) {
        applications.put(main, application);
        application.keys().forEach(this::publishChange);
    }

    private void add(GossipRegistration registration) {
        registered.put(registration.instance().key(), registration);
        registration.onMetadataChange(
                () -> publishChange(registration.instance().key()));
    }

    /** Publishes a change of an instance, unless it has been deregistered or withdrawn. */
    private synchronized void publishChange(Instance.Key key) {
        GossipRegistration registration = registered.get(key);
        boolean isWithdrawn = isDraining
                && node.running().filter(it -> keysAt(it).contains(key)).isEmpty();
        if (registration != null && !isWithdrawn) {
            publish(registration);
        }
    }

    /** Takes a registration out of service until an operator changes its status. */
    synchronized void takeOutOfService(GossipRegistration registration) {
        overrides.put(registration.instance().key(), InstanceStatus.OUT_OF_SERVICE);
        publishChange(registration.instance().key());
    }

    /** Transfers an operator's status override to the instance that replaces another one. */
    synchronized void moveOverride(Instance.Key from, Instance.Key to) {
        InstanceStatus status = overrides.remove(from);
        if (status != null) {
            overrides.put(to, status);
        }
    }

    /** Begins the shutdown. Until the next {@link #start}, callers see {@code DRAINING} in place of {@code UP}. */
    synchronized void drain() {
        isDraining = true;
        // The node does this in one change, and includes the instances that the application has registered there.
        node.running().ifPresent(running -> running.drain(Duration.ZERO));
    }

    /**
     * Removes all instances from the node at the end of the drain. Those that were registered by hand return at the next
     * {@link #start}. Does nothing if that start has already happened, as it can after a drain that Spring gave up on.
     */
    synchronized void withdraw() {
        if (isDraining) {
            node.running().ifPresent(running -> running.replace(keysAt(running), List.of()));
        }
    }

    private static List<Instance.Key> keysAt(GossipDiscovery running) {
        return running.registered().stream().map(Instance::key).toList();
    }

    /** Waits up to 2 seconds for the other nodes to learn of this application's instances. */
    void awaitVisible() {
        node.running()
                .ifPresent(running -> running.awaitVisible(Limits.fractionToConfirm(peers(running)), MAX_WAIT)
                        .handle((seen, e) -> "ended") // ignore errors, e.g. on stop
                        .join());
    }

    static long peers(GossipDiscovery running) {
        return running.members().stream()
                .skip(1)
                .filter(it -> it.status().isLive())
                .count();
    }

    @Override
    public synchronized void deregister(@Nullable GossipRegistration registration) {
        if (registration == null) {
            return;
        }
        Instance instance = registration.instance();
        registered.remove(instance.key());
        overrides.remove(instance.key());

        node.running().ifPresent(running -> running.deregister(instance));
    }

    /**
     * Overrides the status of a registered instance. For the application's own registration, this
     * includes the additional services of {@code gossip.discovery.services}.
     *
     * @param status case-insensitive {@link InstanceStatus} name, or {@link #CANCEL_OVERRIDE}
     * @throws IllegalArgumentException if the status is unknown or the instance is not registered
     */
    @Override
    public synchronized void setStatus(GossipRegistration registration, String status) {
        List<Instance.Key> keys = new ArrayList<>(keysOf(registration));
        keys.retainAll(registered.keySet());
        if (keys.isEmpty()) {
            throw new IllegalArgumentException(registration.instance().key() + " is not registered");
        }
        String name = status.trim().toUpperCase(Locale.ROOT);
        for (Instance.Key key : keys) {
            boolean isPromotion =
                    name.equals(InstanceStatus.UP.name()) && applicationOf(key).isPresent();
            if (isPromotion || name.equals(CANCEL_OVERRIDE)) {
                overrides.remove(key);
            } else {
                overrides.put(key, parse(status));
            }
            publishChange(key);
            log.info("An operator set the status of {} to {}", key, name);
        }
    }

    /** Returns the instances that a registration stands for. The main one also stands for the additional services. */
    private List<Instance.Key> keysOf(GossipRegistration registration) {
        Instance.Key key = registration.instance().key();
        return applications.entrySet().stream()
                .filter(it -> it.getKey().instance().key().equals(key))
                .map(it -> it.getValue().keys())
                .findFirst()
                .orElse(List.of(key));
    }

    /** Returns the status with the given name, ignoring case. */
    private static InstanceStatus parse(String name) {
        return Arrays.stream(InstanceStatus.values())
                .filter(status -> status.name().equalsIgnoreCase(name.trim()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'%s' is not a status. Use one of %s, or %s"
                        .formatted(TextSanitizer.of(name), Arrays.toString(InstanceStatus.values()), CANCEL_OVERRIDE)));
    }

    /**
     * Returns the status that callers see, or {@code UNKNOWN} if the instance is not registered.
     */
    @Override
    @SuppressWarnings("unchecked") // The interface lets the caller choose the type.
    public synchronized <T> T getStatus(GossipRegistration registration) {
        GossipRegistration known = registered.get(registration.instance().key());
        InstanceStatus status = known == null ? InstanceStatus.UNKNOWN : statusOf(known);
        return (T) status.name();
    }

    /** Returns the status that an operator has set for an instance, or empty if there is no override. */
    @UnstableApi
    public synchronized Optional<InstanceStatus> override(Instance.Key key) {
        return Optional.ofNullable(overrides.get(key));
    }

    /** Deregisters all instances. */
    @Override
    public synchronized void close() {
        List.copyOf(registered.values()).forEach(this::deregister);
    }

    /**
     * Publishes the instances that were registered before the node started. If the application context is restarting,
     * first drops its automatic registrations, whose addresses may have changed, and the instances that the
     * application has registered as draining.
     */
    @Override
    public synchronized void start() {
        isDraining = false;
        registered
                .values()
                .removeIf(it -> it.instance().status() == InstanceStatus.DRAINING
                        || applicationOf(it.instance().key())
                                .filter(Application::isStopping)
                                .isPresent());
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
        node.running().ifPresent(running -> running.register(asPublished(registration)));
    }

    private Instance asPublished(GossipRegistration registration) {
        return registration.instance().withStatus(statusOf(registration));
    }

    private InstanceStatus statusOf(GossipRegistration registration) {
        Instance instance = registration.instance();
        InstanceStatus override = overrides.get(instance.key());
        return applicationOf(instance.key())
                .filter(it -> instance.status() == InstanceStatus.UP)
                .map(it -> StatusRule.decide(it.readiness(), it.checks(), override, isDraining || it.isStopping()))
                .orElseGet(() -> StatusRule.decide(instance.status(), List.of(), override, isDraining));
    }

    /** Returns the application that has registered an instance automatically, or empty if it was registered by hand. */
    private Optional<Application> applicationOf(Instance.Key key) {
        return applications.values().stream()
                .filter(it -> it.keys().contains(key))
                .findFirst();
    }
}
