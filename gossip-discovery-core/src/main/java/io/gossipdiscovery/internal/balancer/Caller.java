package io.gossipdiscovery.internal.balancer;

import io.gossipdiscovery.diagnostics.Problem;
import java.util.List;
import java.util.stream.Stream;

/**
 * A component of this application that calls one service. The node checks the ports of a service frequently only while
 * that service has an active caller. These methods run on the event loop and must not block.
 */
public interface Caller {
    /** Returns the name of the called service, in any case. */
    String service();

    /** Returns the balancer to which this caller reports its calls. */
    Balancer<?> balancer();

    /** Returns whether the service has been called recently. */
    default boolean isActive(long nowNanos) {
        return balancer().isActive(nowNanos);
    }

    /**
     * Returns whether the latest call went to the fallback address, although the service is, or once was, registered
     * through gossip.
     */
    default boolean hasFallenBack() {
        return false;
    }

    /** Returns the problems that the outcomes of its calls show. There are none unless it counts its calls. */
    default List<Problem> problems(long nowNanos) {
        return List.of();
    }

    /** Returns a caller that only reports its calls to a balancer. */
    static Caller of(String service, Balancer<?> balancer) {
        record Plain(String service, Balancer<?> balancer) implements Caller {}
        return new Plain(service, balancer);
    }

    /** Returns the balancers of a service. There can be several, for example for HTTP and gRPC. */
    static Stream<Balancer<?>> balancersOf(String service, List<? extends Caller> callers) {
        return callers.stream()
                .filter(it -> it.service().equalsIgnoreCase(service))
                .map(Caller::balancer);
    }
}
