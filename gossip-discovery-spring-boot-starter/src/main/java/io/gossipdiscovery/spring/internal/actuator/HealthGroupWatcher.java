package io.gossipdiscovery.spring.internal.actuator;

import static io.gossipdiscovery.spring.internal.settings.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spi.BackgroundLog;
import io.gossipdiscovery.spring.internal.node.DaemonThreads;
import io.gossipdiscovery.spring.internal.registration.GossipAutoServiceRegistration;
import io.gossipdiscovery.spring.spi.InvalidGossipPropertyException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.SmartLifecycle;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Checks a health group of this application every {@value #INTERVAL_SECONDS} s. While the group is
 * not healthy, other applications do not call this instance.
 */
public final class HealthGroupWatcher implements SmartLifecycle {
    private static final String PROPERTY = PREFIX + ".registration.health-group";
    private static final int INTERVAL_SECONDS = 2;
    private static final Logger log = BackgroundLog.getLogger(HealthGroupWatcher.class);

    private final GossipAutoServiceRegistration registration;
    private final HealthEndpoint endpoint;
    private final String group;
    private volatile @Nullable ScheduledExecutorService thread;
    private InstanceStatus last = InstanceStatus.UP;

    /**
     * Creates a watcher that lets an actuator health group determine the registered status of this
     * application.
     *
     * @param group name of the health group
     * @throws InvalidGossipPropertyException if there is no health endpoint
     */
    public HealthGroupWatcher(
            GossipAutoServiceRegistration registration,
            @Nullable HealthEndpoint endpoint,
            String group) {
        if (endpoint == null) {
            throw new InvalidGossipPropertyException(
                    PROPERTY,
                    "is '" + group + "', but the health endpoint is disabled",
                    "Add health to management.endpoints.web.exposure.include, or remove the"
                            + " property.");
        }
        this.registration = registration;
        this.endpoint = endpoint;
        this.group = group;
        registration.setHealth(InstanceStatus.STARTING); // until the first check
    }

    /**
     * Starts checking the health group periodically on a background thread.
     *
     * @throws InvalidGossipPropertyException if the group does not exist
     */
    @Override
    public synchronized void start() {
        if (thread != null) {
            return;
        }
        if (endpoint.healthForPath(group) == null) {
            throw new InvalidGossipPropertyException(
                    PROPERTY,
                    "is '" + group + "', but there is no such health group",
                    "Define it with management.endpoint.health.group." + group + ".include.");
        }
        thread = DaemonThreads.named("gossip-health");
        thread.scheduleWithFixedDelay(this::check, 0, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public synchronized void stop() {
        if (thread != null) {
            thread.shutdownNow();
            thread = null;
        }
    }

    @Override
    public boolean isRunning() {
        return thread != null;
    }

    private void check() {
        try {
            InstanceStatus status = status();
            registration.setHealth(status);
            if (status != last) {
                last = status;
                log.info(
                        "Health group '{}' is {}. Other applications see this status.",
                        group,
                        status);
            }
        } catch (OutOfMemoryError e) {
            // would end the checks for good
        }
    }

    private InstanceStatus status() {
        Status status;
        try {
            var health = endpoint.healthForPath(group);
            status = health == null ? Status.UNKNOWN : health.getStatus();
        } catch (RuntimeException | Error e) {
            log.debug("Health group '{}' failed", group, e);
            return InstanceStatus.DOWN;
        }
        if (Status.OUT_OF_SERVICE.equals(status)) {
            return InstanceStatus.OUT_OF_SERVICE;
        }
        return Status.DOWN.equals(status) ? InstanceStatus.DOWN : InstanceStatus.UP;
    }
}
