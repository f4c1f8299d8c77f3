package io.gossipdiscovery.grpc.internal;

import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;
import java.util.concurrent.ThreadLocalRandom;

/** Gives gRPC the load balancing policy {@code gossip}. gRPC finds it with a service loader. */
public final class GossipPolicyProvider extends LoadBalancerProvider {
    private static final String NAME = "gossip";

    /** gRPC's default. The priority matters only among providers with the same name. */
    private static final int PRIORITY = 5;

    /** Returns the name of the default policy for a target. */
    public static String policyFor(String target) {
        return target.regionMatches(true, 0, "gossip:", 0, "gossip:".length()) ? NAME : "round_robin";
    }

    @Override
    public boolean isAvailable() {
        return true;
    }

    @Override
    public int getPriority() {
        return PRIORITY;
    }

    @Override
    public String getPolicyName() {
        return NAME;
    }

    @Override
    public LoadBalancer newLoadBalancer(LoadBalancer.Helper helper) {
        return new GossipPolicy(
                helper, System::nanoTime, () -> ThreadLocalRandom.current().nextDouble());
    }
}
