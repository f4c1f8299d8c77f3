package io.gossipdiscovery.calls.internal;

import io.gossipdiscovery.internal.catalog.Caller;
import io.gossipdiscovery.internal.catalog.Target;

/** Calls a service as Spring's own load balancer does, without counting. */
public record PlainCaller(String service, boolean isActive) implements Caller {
    @Override
    public boolean isActive(long nowNanos) {
        return isActive;
    }

    @Override
    public boolean hasSucceededSince(Target target, long nanos) {
        return false;
    }
}
