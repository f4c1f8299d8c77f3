package io.gossipdiscovery.spring.serviceregistry;

import static io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.internal.common.DaemonThreads;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import io.gossipdiscovery.spring.internal.properties.OldRegistryOptOutCheck;
import io.gossipdiscovery.spring.internal.properties.UnknownPropertiesCheck;
import io.gossipdiscovery.spring.internal.serviceregistry.AdditionalServices;
import io.gossipdiscovery.spring.internal.serviceregistry.HealthPathCheck;
import io.gossipdiscovery.spring.internal.serviceregistry.OwnInstance;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.properties.RegistrationProperties.InitialStatus;
import io.gossipdiscovery.spring.serviceregistry.GossipServiceRegistry.Application;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.Ordered;
import org.springframework.util.StringUtils;

/**
 * Registers this application after its web server has started. Callers see it as {@code STARTING}
 * until it is ready, then as {@code UP}.
 *
 * <p>At shutdown, this bean stops in the first lifecycle phase, so callers see the application as
 * {@code DRAINING} while its web server still answers. This class does not extend Spring Cloud's
 * {@code AbstractAutoServiceRegistration}, which deregisters too late to give callers that warning.
 *
 * @since 0.1.0
 */
public final class GossipAutoServiceRegistration
        implements AutoServiceRegistration,
                SmartLifecycle,
                Ordered,
                ApplicationListener<AvailabilityChangeEvent<ReadinessState>>,
                AopInfrastructureBean {
    private static final Logger log = LoggerFactory.getLogger(GossipAutoServiceRegistration.class);

    private final ApplicationContext context;
    private final GossipDiscoveryProperties properties;
    private final GossipServiceRegistry registry;
    private final GossipRegistration main;
    private final OwnInstance own;
    private final HealthPathCheck pathCheck;

    private List<GossipRegistration> registrations = List.of();
    private InstanceStatus readiness = InstanceStatus.STARTING;
    private @Nullable ScheduledExecutorService graceTimer;
    private final Map<StatusCheck, InstanceStatus> checkResults = new LinkedHashMap<>();
    private boolean running;
    private volatile boolean hasStarted;

    /**
     * Creates the bean that registers this application once its web server has started.
     *
     * @param main registration of the application itself; its port defaults to the web server's
     */
    GossipAutoServiceRegistration(
            ApplicationContext context,
            GossipDiscoveryProperties properties,
            GossipServiceRegistry registry,
            GossipRegistration main,
            OwnInstance own,
            HealthPathCheck pathCheck) {
        this.context = context;
        this.properties = properties;
        this.registry = registry;
        this.main = main;
        this.own = own;
        this.pathCheck = pathCheck;
        // The instance must not be UP if another bean registers it before the web server has started.
        registry.update(main, state(List.of(main), false));
    }

    @Override
    public void start() {
        if (isRunning()) {
            return;
        }
        own.serversStarted();
        boolean isFirstStart = !hasStarted;
        List<GossipRegistration> created = createRegistrations();
        for (GossipRegistration registration : created) {
            context.publishEvent(new InstancePreRegisteredEvent(this, registration));
        }
        register(created);
        if (isFirstStart && startsOutOfService()) {
            created.forEach(registry::takeOutOfService);
            log.info(
                    "This instance starts out of service ({}.registration.initial-status). It gets calls when an operator sets its status to UP, for example at the endpoint serviceregistry.",
                    PREFIX);
        }
        context.publishEvent(new InstanceRegisteredEvent<>(this, properties));
    }

    private boolean startsOutOfService() {
        InitialStatus given = properties.registration().initialStatus();
        return given == null
                ? OldRegistryOptOutCheck.isOutOfService(context.getEnvironment())
                : given == InitialStatus.OUT_OF_SERVICE;
    }

    @Override
    public synchronized void stop() {
        if (running) {
            running = false;
            registry.update(main, state(registrations, true));
        }
        if (graceTimer != null) {
            endGracePeriod(graceTimer);
        }
    }

    @Override
    public synchronized boolean isRunning() {
        return running;
    }

    /**
     * Maps Spring's readiness state to the instance status. At startup, this method first waits until the check of
     * {@code registration.health-check-path} has passed. It then waits until other nodes know that the application is
     * ready, because a deployment may stop the old instance as soon as this one is ready.
     */
    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
        if (event.getSource() instanceof ApplicationContext source && source != context) {
            return; // Ignore events that have propagated from a child context.
        }
        if (event.getState() != ReadinessState.ACCEPTING_TRAFFIC) {
            refuseTraffic();
            return;
        }
        // An instance without a port has no server to check.
        if (hasStarted && main.getPort() > 0) {
            pathCheck.await(main.getUri());
        }
        if (setReadiness(InstanceStatus.UP) == InstanceStatus.STARTING) {
            registry.awaitVisible();
        }
    }

    /** Returns false, because the application must not become ready while this listener waits. */
    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    /**
     * Makes the application DOWN. If it is UP, it first becomes DRAINING for a grace period, during
     * which it is called only as a last resort. This keeps a service available if all its instances
     * refuse traffic for a moment.
     */
    private synchronized void refuseTraffic() {
        if (readiness == InstanceStatus.STARTING) {
            setReadiness(InstanceStatus.DOWN);
        } else if (readiness == InstanceStatus.UP) {
            setReadiness(InstanceStatus.DRAINING);
            ScheduledExecutorService timer = DaemonThreads.named("gossip-status-timer");
            graceTimer = timer;
            timer.schedule(() -> endGracePeriod(timer), HealthStatusTracker.GRACE_SECONDS, TimeUnit.SECONDS);
        }
    }

    /**
     * Marks the application as DOWN, unless its readiness has changed again since the grace period began. Spring Boot
     * also refuses traffic at the start of a shutdown. The web server still answers then, so the instance stays
     * DRAINING and can be called as a last resort.
     */
    private synchronized void endGracePeriod(ScheduledExecutorService timer) {
        if (!timer.isShutdown()) {
            boolean isClosing = context instanceof ConfigurableApplicationContext it && it.isClosed();
            setReadiness(isClosing ? InstanceStatus.DRAINING : InstanceStatus.DOWN);
        }
    }

    /** Runs first, so peers learn that this instance is ready before its readiness probe passes. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /** Updates the readiness status and returns its previous value. */
    private synchronized InstanceStatus setReadiness(InstanceStatus now) {
        InstanceStatus before = readiness;
        readiness = now;
        statusChanged();
        if (graceTimer != null) {
            graceTimer.shutdownNow();
            graceTimer = null;
        }
        return before;
    }

    /**
     * Records the result of a {@link StatusCheck}. Once the application is ready, the worst result
     * of all checks becomes its registered status.
     */
    synchronized void setCheckResult(StatusCheck check, InstanceStatus result) {
        checkResults.put(check, result);
        statusChanged();
    }

    /**
     * Returns what keeps the registered instances from being UP, for the log.
     */
    synchronized List<String> reasonsForNoCalls() {
        List<String> reasons = new ArrayList<>();
        Optional<String> failure = pathCheck.failure();
        if (failure.isPresent()) {
            reasons.add("it waits for " + PREFIX + ".registration.health-check-path. " + failure.get());
        } else if (readiness == InstanceStatus.STARTING) {
            reasons.add(
                    "it has not published ReadinessState.ACCEPTING_TRAFFIC. SpringApplication does so after all runners and listeners have returned, so move work that never ends to a thread of its own.");
        } else if (readiness != InstanceStatus.UP) {
            reasons.add("it has published ReadinessState.REFUSING_TRAFFIC.");
        }
        checkResults.forEach((check, result) -> check.explain(result).ifPresent(reasons::add));
        return running && !registrations.isEmpty() ? reasons : List.of();
    }

    /**
     * Applies the metadata in the current properties to the existing registrations. If the
     * properties are invalid, it logs a warning. An instance that has been deregistered stays
     * deregistered.
     */
    synchronized void refresh() {
        if (!running) {
            return;
        }
        try {
            UnknownPropertiesCheck.requireNoKeyInMetadata(context.getEnvironment());
            GossipDiscoveryProperties now = GossipDiscoveryProperties.current(context.getEnvironment());
            main.refreshMetadata(own.metadata(now));
            AdditionalServices.create(now, main.instance()).forEach(it -> refreshMetadata(it.instance()));
        } catch (RuntimeException e) {
            log.warn(
                    "Some metadata keeps its previous value, because the changed properties cannot be used: {}",
                    e.getMessage());
        }
    }

    private void refreshMetadata(Instance changed) {
        for (GossipRegistration it : registrations) {
            if (it.instance().key().equals(changed.key())) {
                // Keep the registered scheme. It is stored as metadata, but is part of the address, which a refresh
                // must not change.
                it.refreshMetadata(changed.withMetadata(GossipServiceInstance.SCHEME, it.getScheme())
                        .metadata());
            }
        }
    }

    /**
     * Overrides the status of all instances that this bean has registered.
     * Has no effect unless this bean is running. Thread-safe.
     */
    public void overrideStatus(InstanceStatus status) {
        setStatus(status.name());
    }

    /** Lets readiness and health decide the status again. Has no effect unless this bean is running. Thread-safe. */
    public void cancelOverride() {
        setStatus(GossipServiceRegistry.CANCEL_OVERRIDE);
    }

    private synchronized void setStatus(String status) {
        if (running && !registrations.isEmpty()) {
            registry.setStatus(main, status);
        }
    }

    /**
     * Deregisters the instances of this application context. Other contexts that share the node
     * keep their instances.
     */
    synchronized void deregister() {
        registrations.forEach(registry::deregister);
    }

    private synchronized List<GossipRegistration> createRegistrations() {
        Instance.Key before = main.instance().key();
        GossipDiscoveryProperties current =
                hasStarted ? GossipDiscoveryProperties.current(context.getEnvironment()) : properties;
        Instance instance = own.describe(main, current);
        List<GossipRegistration> created = new ArrayList<>();
        if (instance.port() > 0) {
            created.add(main);
        }
        created.addAll(AdditionalServices.create(current, instance));
        main.describe(instance);
        hasStarted = true;
        registry.moveOverride(before, instance.key());
        return created;
    }

    private synchronized void register(List<GossipRegistration> created) {
        created.forEach(it -> own.requireAllowedHost(it.instance()));
        try {
            registry.replace(main, state(created, false));
        } catch (IllegalArgumentException e) {
            throw new InvalidGossipPropertyException(
                    PREFIX + ".services",
                    "cannot be registered: " + e.getMessage(),
                    "Register fewer services or less metadata.");
        }
        registrations = created;
        running = true;
        if (created.isEmpty()) {
            log.info(
                    "Registered no service, because the port of the web server is unknown. Set"
                            + " {}.registration.port to register this application.",
                    PREFIX);
        } else {
            log.info("Registered {}", StringUtils.collectionToDelimitedString(created, ", "));
        }
    }

    private void statusChanged() {
        if (running) {
            registry.update(main, state(registrations, false));
        }
    }

    private Application state(List<GossipRegistration> all, boolean isStopping) {
        return new Application(all, readiness, List.copyOf(checkResults.values()), isStopping);
    }
}
