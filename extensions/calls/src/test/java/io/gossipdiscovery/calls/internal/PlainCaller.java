package io.gossipdiscovery.calls.internal;

import io.gossipdiscovery.internal.balancer.Balancer;
import io.gossipdiscovery.internal.balancer.Caller;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;

/** Calls a service as Spring's own load balancer does, without counting. */
public record PlainCaller(String service, boolean isActive) implements Caller {
    @Override
    public boolean isActive(long nowNanos) {
        return isActive;
    }

    @Override
    public Balancer<?> balancer() {
        return new Balancer<Target>(it -> it, any -> "", Rules.DEFAULT, () -> 0.5);
    }
}
