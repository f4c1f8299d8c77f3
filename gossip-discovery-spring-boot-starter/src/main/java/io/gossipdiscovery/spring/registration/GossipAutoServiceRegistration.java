package io.gossipdiscovery.spring.registration;

import static io.gossipdiscovery.spring.settings.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.settings.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.settings.InvalidGossipPropertyException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.Ordered;
import org.springframework.util.StringUtils;

import java.util.ArrayList;
import java.util.List;

/**
 * Registers this application after its web server has started. Callers see it as {@code STARTING}
 * until it is ready, then as {@code UP}.
 *
 * <p>At shutdown this is the first to stop: callers see {@code DRAINING} while the web server still
 * answers. Spring Cloud's {@code AbstractAutoServiceRegistration} deregisters too late for that.
 */
public final class GossipAutoServiceRegistration
        implements AutoServiceRegistration,
                SmartLifecycle,
                Ordered,
                ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {
    private static final Logger log = LoggerFactory.getLogger(GossipAutoServiceRegistration.class);

    private final ApplicationContext context;
    private final GossipDiscoveryProperties properties;
    private final GossipServiceRegistry registry;
    private final GossipRegistration main;
    private final Instance configured;
    private final List<RegistrationCustomizer> customizers;

    private List<GossipRegistration> registrations = List.of();
    private InstanceStatus readiness = InstanceStatus.STARTING;
    private InstanceStatus health = InstanceStatus.UP;
    private boolean running;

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
            List<RegistrationCustomizer> customizers) {
        this.context = context;
        this.properties = properties;
        this.registry = registry;
        this.main = main;
        this.configured = main.instance();
        this.customizers = customizers;
    }

    @Override
    public void start() {
        if (isRunning()) {
            return;
        }
        List<GossipRegistration> created = createRegistrations();
        for (GossipRegistration registration : created) {
            context.publishEvent(new InstancePreRegisteredEvent(this, registration));
        }
        register(created);
        context.publishEvent(new InstanceRegisteredEvent<>(this, properties));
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
            return; // Child contexts publish their events here too.
        }
        boolean isReady = event.getState() == ReadinessState.ACCEPTING_TRAFFIC;
        if (!isReady && isContextClosing()) {
            stop();
            return;
        }
        InstanceStatus before =
                setReadiness(isReady ? InstanceStatus.UP : InstanceStatus.OUT_OF_SERVICE);
        if (isReady && before == InstanceStatus.STARTING) {
            registry.awaitVisible();
        }
    }

    /**
     * Returns whether the caller is closing an application context. Spring Boot then reports that
     * the application refuses traffic, although its web server still answers. The event looks like
     * one from the application, and the context is not marked as closed yet.
     */
    private static boolean isContextClosing() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(
                        frames ->
                                frames.anyMatch(
                                        frame ->
                                                frame.getMethodName().equals("doClose")
                                                        && ApplicationContext.class
                                                                .isAssignableFrom(
                                                                        frame
                                                                                .getDeclaringClass())));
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
        return before;
    }

    /**
     * Sets the result of the health check. It becomes the registered status once the application is
     * ready.
     */
    public synchronized void setHealth(InstanceStatus health) {
        this.health = health;
        statusChanged();
    }

    private List<GossipRegistration> createRegistrations() {
        int port =
                configured.port() > 0
                        ? configured.port()
                        : context.getEnvironment()
                                .getProperty("local.server.port", Integer.class, 0);
        Instance instance =
                ManagementMetadata.addTo(configured.withPort(port), context.getEnvironment());
        for (RegistrationCustomizer customizer : customizers) {
            instance = customizer.customize(instance);
        }
        main.update(instance);
        List<GossipRegistration> created = new ArrayList<>();
        if (port > 0) {
            created.add(main);
        }
        created.addAll(AdditionalServices.create(properties, instance));
        return created;
    }

    private synchronized void register(List<GossipRegistration> created) {
        registrations = created;
        for (GossipRegistration registration : created) {
            registration.update(registration.instance().withStatus(status()));
            registry.forbiddenHost(registration.instance())
                    .ifPresent(GossipAutoServiceRegistration::refuse);
            try {
                registry.register(registration);
            } catch (IllegalArgumentException e) {
                throw new InvalidGossipPropertyException(
                        PREFIX + ".services",
                        "cannot be registered: " + e.getMessage(),
                        "Register fewer services or less metadata.");
            }
        }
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
                        + ".registration.host, or that metadata, to an address that other machines can reach. Or remove the setting.");
    }

    private void statusChanged() {
        if (running) {
            publish(status());
        }
    }

    private void publish(InstanceStatus status) {
        for (GossipRegistration registration : registrations) {
            registration.update(registration.instance().withStatus(status));
            registry.update(registration);
        }
    }

    private InstanceStatus status() {
        return readiness == InstanceStatus.UP ? health : readiness;
    }
}
