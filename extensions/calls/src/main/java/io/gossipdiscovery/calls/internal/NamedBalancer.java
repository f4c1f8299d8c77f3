package io.gossipdiscovery.calls.internal;

import io.gossipdiscovery.calls.internal.balancer.CallWindow;
import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.calls.internal.diagnosis.OwnCalls;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Presents the counts of a {@link PriorityBalancer} to its node, which then reports them.
 *
 * @param fallenBack answers {@link #hasFallenBack()}
 */
public record NamedBalancer(PriorityBalancer<?> priorities, BooleanSupplier fallenBack)
        implements ServiceCalls.Findings {

    /** Describes a load balancer without a fallback. */
    public NamedBalancer(PriorityBalancer<?> priorities) {
        this(priorities, () -> false);
    }

    /** Returns the load balancers of a node's called services. The other services do not count their calls. */
    public static List<NamedBalancer> among(List<ServiceCalls<?>> services) {
        return services.stream()
                .map(ServiceCalls::findings)
                .filter(NamedBalancer.class::isInstance)
                .map(NamedBalancer.class::cast)
                .toList();
    }

    /** Makes these the findings of the called service, and returns that service. */
    public ServiceCalls<?> attach() {
        priorities.engine().setFindings(this);
        return priorities.engine();
    }

    public String service() {
        return priorities.engine().service();
    }

    public CallWindow window() {
        return priorities.window();
    }

    @Override
    public List<Problem> problems(long nowNanos) {
        return OwnCalls.problemsOf(service(), window(), nowNanos);
    }

    @Override
    public boolean hasFallenBack() {
        return fallenBack.getAsBoolean();
    }
}
