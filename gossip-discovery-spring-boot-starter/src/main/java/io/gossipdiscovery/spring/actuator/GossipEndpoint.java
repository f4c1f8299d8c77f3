package io.gossipdiscovery.spring.actuator;

import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor;
import io.gossipdiscovery.spring.internal.actuator.ClusterPage;
import io.gossipdiscovery.spring.internal.actuator.ClusterReporter;
import io.gossipdiscovery.spring.internal.actuator.ExplanationDescriptor;
import io.gossipdiscovery.spring.internal.actuator.ServiceDescriptor;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;

/**
 * The {@code gossip} actuator endpoint: the cluster as this node sees it. An operation that returns null responds with
 * HTTP 404. Thread-safe.
 *
 * <p>The results are meant to be written as JSON. Their documented fields are stable, but their Java types are not API.
 *
 * @since 0.1.0
 */
@Endpoint(id = "gossip")
@RegisterReflectionForBinding({ClusterDescriptor.class, ExplanationDescriptor.class, ServiceDescriptor.class})
public final class GossipEndpoint implements AopInfrastructureBean {
    private final ClusterReporter reporter;

    GossipEndpoint(ClusterReporter reporter) {
        this.reporter = reporter;
    }

    /** Returns the HTML page that shows the services, members and recent events of the cluster. */
    @ReadOperation(produces = "text/html;charset=UTF-8")
    public String page() {
        return ClusterPage.html();
    }

    /**
     * Returns the cluster as this node sees it, or null while the node is stopped.
     *
     * @param version the field {@code version} of the caller's previous response. If nothing has
     *     changed since, the response omits members, services, events and counters
     * @param settings whether to compare the settings of all members
     * @param diagnosis whether to diagnose the cluster. With the module for calls, the node also asks the members about
     *     their calls. Such results are shared by all requests for a few seconds, and none waits longer than 3 s
     */
    @ReadOperation
    public @Nullable Object report(@Nullable String version, @Nullable Boolean settings, @Nullable Boolean diagnosis) {
        return reporter.report(version, Boolean.TRUE.equals(settings), Boolean.TRUE.equals(diagnosis));
    }

    /** Serves {@code targets}, which lists the instances for Prometheus. Until the node has joined, it returns null, and HTTP gets 503. */
    @ReadOperation
    public @Nullable List<Map<String, Object>> list(@Selector String kind) {
        return kind.equals("targets") ? reporter.prometheusTargets() : null;
    }

    /**
     * Serves {@code services/NAME} and {@code members/NAME}, or returns null if the name is unknown. A member is named by
     * its address, or by the name or id of one of its instances.
     */
    @ReadOperation
    public @Nullable Object explain(@Selector String kind, @Selector String name) {
        return switch (kind) {
            case "services" -> reporter.service(name);
            case "members" -> reporter.member(name);
            default -> null;
        };
    }
}
