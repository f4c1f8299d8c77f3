package io.gossipdiscovery.calls.internal;

import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.ServiceCalls;

/** Calls a service as the starter does, without counting. */
public final class PlainCaller {
    private PlainCaller() {}

    public static ServiceCalls<?> of(String service, boolean isActive) {
        ServiceCalls<Target> calls = new ServiceCalls<>(service, it -> it, any -> "", Rules.DEFAULT, () -> 0.5);
        if (isActive) {
            calls.markCalled(Long.MAX_VALUE / 2); // later than any time in a test
        }
        return calls;
    }
}
