package io.gossipdiscovery.spring.serviceregistry;

import static io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.health.actuate.endpoint.CompositeHealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroup;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.contributor.Status;

/**
 * Stops other applications from calling this one while an actuator health group is unhealthy. By
 * default, it checks the {@code readiness} group.
 */
final class HealthGroupCheck extends StatusCheck {

    private static final String PROPERTY = PREFIX + ".registration.health-group";
    private static final String DEFAULT_GROUP = "readiness";

    /**
     * The name of Spring Boot's readiness health indicator, which this check ignores. The instance
     * is registered as ready in response to Spring's readiness event. At that moment, the indicator
     * is not UP yet, so checking it would block the registration.
     */
    private static final String READINESS_STATE = "readinessState";

    /**
     * The lowest HTTP status that a readiness probe, such as that of Kubernetes, treats as a
     * failure.
     */
    private static final int FIRST_FAILING_CODE = 400;

    private static final Logger log = BackgroundLog.getLogger(HealthGroupCheck.class);

    private final ObjectProvider<HealthEndpoint> endpoint;
    private final ObjectProvider<HealthEndpointGroups> groups;
    private final String name;
    private final boolean isExplicit;
    private final Consumer<List<String>> announce;
    private final AtomicReference<List<String>> failing = new AtomicReference<>(List.of());

    /**
     * Creates the check, which does not run until it is started.
     *
     * @param announce receives the names of the failing indicators, and never their details
     * @param name the actuator health group to watch. If null, the {@code readiness} group is
     *     watched, provided that it exists. A blank name disables the check
     */
    HealthGroupCheck(
            GossipAutoServiceRegistration registration,
            Consumer<List<String>> announce,
            ObjectProvider<HealthEndpoint> endpoint,
            ObjectProvider<HealthEndpointGroups> groups,
            @Nullable String name,
            Duration interval) {
        super(registration, "health group '" + Objects.requireNonNullElse(name, DEFAULT_GROUP) + "'", interval);
        this.announce = announce;
        this.endpoint = endpoint;
        this.groups = groups;
        this.name = Objects.requireNonNullElse(name, DEFAULT_GROUP).strip();
        this.isExplicit = name != null && !name.isBlank();
    }

    @Override
    protected boolean prepare() {
        if (isExplicit && endpoint.getIfAvailable() == null) {
            throw new InvalidGossipPropertyException(
                    PROPERTY,
                    "is '" + name + "', but the health endpoint is disabled",
                    "Add health to management.endpoints.web.exposure.include, or remove the property.");
        }
        boolean exists = endpoint.getIfAvailable() != null && groups.getObject().get(name) != null;
        if (isExplicit && !exists) {
            throw new InvalidGossipPropertyException(
                    PROPERTY,
                    "is '" + name + "', but there is no such health group",
                    "Define it with management.endpoint.health.group." + name + ".include.");
        }
        return exists;
    }

    @Override
    protected Optional<InstanceStatus> check() {
        Map<String, Status> statuses = new TreeMap<>();
        if (endpoint.getObject().healthForPath(name) instanceof CompositeHealthDescriptor health) {
            Objects.requireNonNull(health.getComponents())
                    .forEach((component, it) -> statuses.put(component, it.getStatus()));
        }
        statuses.remove(READINESS_STATE);
        report(statuses.keySet().stream()
                .filter(it -> asProbed(Set.of(statuses.get(it))) != InstanceStatus.UP)
                .toList());
        return statuses.isEmpty() ? Optional.empty() : Optional.of(asProbed(new HashSet<>(statuses.values())));
    }

    private void report(List<String> names) {
        announce.accept(names);
        if (!names.equals(failing.getAndSet(names)) && !names.isEmpty()) {
            log.warn("These indicators of the health group '{}' fail: {}", name, String.join(", ", names));
        }
    }

    @Override
    protected Optional<String> explain(InstanceStatus result) {
        String cause =
                result == InstanceStatus.STARTING ? "takes more than 5 s" : "reports a failure or takes more than 5 s";
        String text = "its health group '%s' %s. Check the group's indicators, or set %s to another group.";
        return result == InstanceStatus.UP ? Optional.empty() : Optional.of(text.formatted(name, cause, PROPERTY));
    }

    /**
     * Converts health statuses to an instance status. It uses the health group's own aggregation
     * and HTTP mapping, so that custom statuses have the same effect as on a readiness probe.
     */
    private InstanceStatus asProbed(Set<Status> statuses) {
        HealthEndpointGroup group = Objects.requireNonNull(groups.getObject().get(name));
        Status status = group.getStatusAggregator().getAggregateStatus(statuses);
        return group.getHttpCodeStatusMapper().getStatusCode(status) < FIRST_FAILING_CODE
                ? InstanceStatus.UP
                : InstanceStatus.DOWN;
    }
}
