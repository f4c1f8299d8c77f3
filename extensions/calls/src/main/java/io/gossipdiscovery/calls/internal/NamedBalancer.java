package io.gossipdiscovery.calls.internal;

import io.gossipdiscovery.calls.internal.balancer.CallWindow;
import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.calls.internal.diagnosis.OwnCalls;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.balancer.Balancer;
import io.gossipdiscovery.internal.balancer.Caller;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Presents a {@link PriorityBalancer} to its node, which then reports its calls.
 *
 * @param fallenBack answers {@link #hasFallenBack()}
 */
public record NamedBalancer(String service, PriorityBalancer<?> priorities, BooleanSupplier fallenBack)
        implements Caller {

    /** Describes a load balancer without a fallback. */
    public NamedBalancer(String service, PriorityBalancer<?> priorities) {
        this(service, priorities, () -> false);
    }

    /** Returns those of a node's callers that use our load balancer. The others do not count their calls. */
    public static List<NamedBalancer> among(List<? extends Caller> callers) {
        return callers.stream()
                .filter(NamedBalancer.class::isInstance)
                .map(NamedBalancer.class::cast)
                .toList();
    }

    @Override
    public Balancer<?> balancer() {
        return priorities.engine();
    }

    public CallWindow window() {
        return priorities.window();
    }

    @Override
    public List<Problem> problems(long nowNanos) {
        return OwnCalls.problemsOf(service, window(), nowNanos);
    }

    @Override
    public boolean hasFallenBack() {
        return fallenBack.getAsBoolean();
    }
}
