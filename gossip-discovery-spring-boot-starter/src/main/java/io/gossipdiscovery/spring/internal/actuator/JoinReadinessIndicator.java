package io.gossipdiscovery.spring.internal.actuator;

import io.gossipdiscovery.spring.internal.node.StartupJoin;
import io.gossipdiscovery.spring.spi.InvalidGossipPropertyException;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroup;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.application.ReadinessStateHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * Spring Boot's readiness indicator, which also fails until the node has joined, and says why. The
 * application may publish its own readiness earlier, for example after a warm-up.
 */
public final class JoinReadinessIndicator extends ReadinessStateHealthIndicator
        implements SmartInitializingSingleton {

    private final StartupJoin join;
    private final ObjectProvider<HealthEndpointGroups> groups;

    public JoinReadinessIndicator(
            ApplicationAvailability availability,
            StartupJoin join,
            ObjectProvider<HealthEndpointGroups> groups) {
        super(availability);
        this.groups = groups;
        this.join = join;
    }

    @Override
    protected void doHealthCheck(Health.Builder builder) throws Exception {
        super.doHealthCheck(builder);
        if (!join.isOver()) {
            builder.outOfService();
        }
        join.reasonToWait().ifPresent(it -> builder.withDetail("reason", it));
    }

    /** Stops the start if the readiness probe would not read this indicator. */
    @Override
    public void afterSingletonsInstantiated() {
        groups.ifAvailable(
                all -> {
                    HealthEndpointGroup readiness = all.get("readiness");
                    if (readiness != null && !readiness.isMember("readinessState")) {
                        throw new InvalidGossipPropertyException(
                                "gossip.discovery.join.ready-seeds",
                                "is set, but the health group 'readiness' lacks readinessState. So an instance that cannot join would become ready, and a rollout would remove the working ones",
                                "Add readinessState to management.endpoint.health.group.readiness.include.");
                    }
                });
    }
}
