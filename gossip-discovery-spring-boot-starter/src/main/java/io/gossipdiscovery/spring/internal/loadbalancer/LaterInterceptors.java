package io.gossipdiscovery.spring.internal.loadbalancer;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequest;

/**
 * Ensures that a retry runs the interceptors that follow the load balancer. Spring Framework 7 does
 * this by itself. Spring Framework 6 does not, so the starter for Spring Boot 3 has its own version
 * of this class.
 */
final class LaterInterceptors {
    private LaterInterceptors() {}

    /**
     * Returns an action that resets the interceptor chain for a retry. The action does nothing
     * here, because Spring Framework 7 needs no reset. The Spring Boot 3 version of this method
     * returns null if a reset is not possible.
     */
    static @Nullable Runnable mark(LoadBalancerRequest<?> call) {
        return () -> {};
    }
}
