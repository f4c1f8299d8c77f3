package io.gossipdiscovery.spring.internal.loadbalancer;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequest;

/**
 * The interceptors that follow the load balancer. Spring Framework 7 runs them again for each
 * attempt. The starter for Spring Boot 3 has this class again, because Spring Framework 6 does not.
 */
final class LaterInterceptors {
    private LaterInterceptors() {}

    /** Returns what lets the next attempt run the interceptors again, or null if nothing can. */
    static @Nullable Runnable mark(LoadBalancerRequest<?> call) {
        return () -> {};
    }
}
