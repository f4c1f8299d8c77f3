package io.gossipdiscovery.calls.internal;

import io.gossipdiscovery.calls.internal.balancer.Balancer;
import io.gossipdiscovery.calls.internal.balancer.CheckRequest;
import io.gossipdiscovery.calls.internal.diagnosis.OwnCalls;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.catalog.Caller;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.internal.report.calls.ConnectionFailure;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Presents a {@link Balancer} to its node, which then runs its port checks and reports its calls.
 *
 * @param listener gets the result of each check that the balancer has asked for
 * @param fallenBack answers {@link #hasFallenBack()}
 */
public record NamedBalancer(String service, Balancer<?> balancer, CheckListener listener, BooleanSupplier fallenBack)
        implements Caller {

    /** Describes a load balancer that ejects nothing, and therefore asks for no checks. */
    public NamedBalancer(String service, Balancer<?> balancer) {
        this(service, balancer, (request, startNanos, failure) -> true, () -> false);
    }

    /** Implements {@link WantedCheck#complete}, and passes the result on to {@link Balancer#checked}. */
    @FunctionalInterface
    public interface CheckListener {
        boolean checked(CheckRequest request, long startNanos, @Nullable Throwable failure);
    }

    /** Returns those of a node's callers that use our load balancer. The others do not count their calls. */
    public static List<NamedBalancer> among(List<? extends Caller> callers) {
        return callers.stream()
                .filter(NamedBalancer.class::isInstance)
                .map(NamedBalancer.class::cast)
                .toList();
    }

    @Override
    public boolean isActive(long nowNanos) {
        return balancer.window().isInUse(nowNanos);
    }

    @Override
    public boolean hasSucceededSince(Target target, long nanos) {
        return balancer.hasSucceededSince(target, nanos);
    }

    @Override
    public List<Problem> problems(long nowNanos) {
        return OwnCalls.problemsOf(service, balancer.window(), nowNanos);
    }

    @Override
    public boolean hasFallenBack() {
        return fallenBack.getAsBoolean();
    }

    @Override
    public List<WantedCheck> wantedChecks() {
        return balancer.wantedChecks().stream()
                .<WantedCheck>map(it -> new Check(this, it))
                .toList();
    }

    /** A check that the balancer has asked for. */
    public record Check(NamedBalancer source, CheckRequest request) implements WantedCheck {

        @Override
        public Target target() {
            return request.target();
        }

        @Override
        public boolean isUrgent() {
            return request.isUrgent();
        }

        @Override
        public boolean needsHandshake() {
            return request.seen() == ConnectionFailure.TLS;
        }

        @Override
        public boolean complete(long startNanos, @Nullable Throwable failure) {
            return source.listener.checked(request, startNanos, failure);
        }
    }
}
