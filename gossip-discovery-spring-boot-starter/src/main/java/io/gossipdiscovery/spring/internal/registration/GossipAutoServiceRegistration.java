package io.gossipdiscovery.spring.internal.registration;

import static io.gossipdiscovery.spring.internal.properties.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.internal.common.DaemonThreads;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.internal.properties.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import io.gossipdiscovery.spring.internal.properties.OldRegistryOptOutCheck;
import io.gossipdiscovery.spring.internal.properties.RegistrationProperties.InitialStatus;
import io.gossipdiscovery.spring.internal.properties.UnknownPropertiesCheck;
import io.gossipdiscovery.spring.registration.GossipRegistration;
import io.gossipdiscovery.spring.spi.StatusOverride;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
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
 */
public final class GossipAutoServiceRegistration
        implements AutoServiceRegistration,
                StatusOverride,
                SmartLifecycle,
                Ordered,
                ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {
    private static final Logger log = LoggerFactory.getLogger(GossipAutoServiceRegistration.class);

    private final ApplicationContext context;
    private final GossipDiscoveryProperties properties;
    private final GossipServiceRegistry registry;
    private final GossipRegistration main;
    private final OwnInstance own;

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
    public GossipAutoServiceRegistration(
            ApplicationContext context,
            GossipDiscoveryProperties properties,
            GossipServiceRegistry registry,
            GossipRegistration main,
            OwnInstance own) {
        this.context = context;
        this.properties = properties;
        this.registry = registry;
        this.main = main;
        this.own = own;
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
            if (status() == InstanceStatus.UP) {
                publish(InstanceStatus.DRAINING);
            }
            registrations.forEach(registry::drain);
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
     * Maps Spring's readiness state to the instance status. At startup, also waits until other
     * nodes know that the application is ready, because a deployment may stop the old instance as
     * soon as this one is ready.
     */
    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
        if (event.getSource() instanceof ApplicationContext source && source != context) {
            return; // Ignore events that have propagated from a child context.
        }
        boolean isReady = event.getState() == ReadinessState.ACCEPTING_TRAFFIC;
        if (!isReady) {
            refuseTraffic();
        } else if (setReadiness(InstanceStatus.UP) == InstanceStatus.STARTING) {
            registry.awaitVisible();
        }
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
        if (readiness == InstanceStatus.STARTING) {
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
            RegistrationState.of(main).refreshMetadata(own.metadata(now));
            AdditionalServices.refreshMetadata(now, main.instance(), registrations);
        } catch (RuntimeException e) {
            log.warn(
                    "Some metadata keeps its previous value, because the changed properties cannot be used: {}",
                    e.getMessage());
        }
    }

    @Override
    public void overrideStatus(InstanceStatus status) {
        setStatus(status.name());
    }

    @Override
    public void cancelOverride() {
        setStatus(GossipServiceRegistry.CANCEL_OVERRIDE);
    }

    private synchronized void setStatus(String status) {
        if (running) {
            registrations.forEach(registration -> registry.setStatus(registration, status));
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
        RegistrationState.of(main).describe(instance);
        hasStarted = true;
        registry.moveOverride(before, instance.key());
        return created;
    }

    private void prepare(GossipRegistration registration) {
        RegistrationState.of(registration).setStatus(status());
        registry.forbiddenHost(registration.instance()).ifPresent(GossipAutoServiceRegistration::refuse);
    }

    private synchronized void register(List<GossipRegistration> created) {
        created.forEach(this::prepare);
        try {
            registry.replace(registrations, created);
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

    private static void refuse(String reason) {
        throw new InvalidGossipPropertyException(
                PREFIX + ".registration",
                "would be ignored by all other nodes: " + reason,
                "Set "
                        + PREFIX
                        + ".registration.host, or that metadata, to an address that other machines can reach. Or remove the property.");
    }

    private void statusChanged() {
        if (running) {
            publish(status());
        }
    }

    private void publish(InstanceStatus status) {
        for (GossipRegistration registration : registrations) {
            RegistrationState.of(registration).setStatus(status);
            registry.update(registration);
        }
    }

    /**
     * Combines the readiness state with the results of the status checks. Once the application has started,
     * OUT_OF_SERVICE takes precedence over DOWN, because only OUT_OF_SERVICE keeps callers from reaching the instance
     * through the fallback address.
     */
    private InstanceStatus status() {
        if (readiness != InstanceStatus.STARTING && checkResults.containsValue(InstanceStatus.OUT_OF_SERVICE)) {
            return InstanceStatus.OUT_OF_SERVICE;
        }
        InstanceStatus worst = readiness;
        for (InstanceStatus result : checkResults.values()) {
            if (result != InstanceStatus.UP && (worst == InstanceStatus.UP || worst == InstanceStatus.DRAINING)) {
                worst = result;
            }
        }
        return worst;
    }
}
