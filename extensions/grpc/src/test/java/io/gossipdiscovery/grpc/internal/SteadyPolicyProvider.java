package io.gossipdiscovery.grpc.internal;

import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Provides the real policy with a clock that advances by a millisecond whenever it is read, so that
 * its choices do not depend on the load of the machine.
 */
public final class SteadyPolicyProvider extends LoadBalancerProvider {
    @Override
    public boolean isAvailable() {
        return true;
    }

    @Override
    public int getPriority() {
        return 5;
    }

    @Override
    public String getPolicyName() {
        return "gossip_with_steady_clock";
    }

    @Override
    public LoadBalancer newLoadBalancer(LoadBalancer.Helper helper) {
        AtomicLong nanos = new AtomicLong();
        return new GossipPolicy(helper, () -> nanos.addAndGet(1_000_000), new Random(1)::nextDouble);
    }
}
