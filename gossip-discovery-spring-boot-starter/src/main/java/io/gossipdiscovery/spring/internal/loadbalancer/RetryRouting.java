package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.spring.internal.discovery.ServiceBalancer;
import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * How a retry finds an instance that the application's routing rules allow for its request.
 *
 * <p>Spring's suppliers and balancers decide by the request, so they can choose again. Code of the
 * application may depend on a context, such as a thread-local, that has gone or belongs to another
 * request by then.
 */
sealed interface RetryRouting {
    RetryRouting CHOOSE_AGAIN = new ChooseAgain();

    /** The suppliers run again. */
    record ChooseAgain() implements RetryRouting {}

    /**
     * The retry picks from the first attempt's list, without running the suppliers.
     *
     * @param allowed the instances that the suppliers returned for the first attempt
     * @param offered all instances that the balancer had at that time
     */
    record FirstList(List<ServiceInstance> allowed, List<ServiceInstance> offered) implements RetryRouting {

        /** Returns the allowed instances, except those that have since left or changed. */
        List<ServiceInstance> remaining(List<ServiceInstance> offeredNow) {
            Set<ServiceInstance> current = new HashSet<>(offeredNow);
            // Suppliers may wrap an instance, so only its address identifies it.
            Set<Target> outdated = offered.stream()
                    .filter(it -> !current.contains(it))
                    .map(ServiceBalancer::targetOf)
                    .collect(Collectors.toSet());
            return allowed.stream()
                    .filter(it -> !outdated.contains(ServiceBalancer.targetOf(it)))
                    .toList();
        }
    }

    /** Returns whether a balancer and all its suppliers are Spring's own. */
    static boolean isSpringsBalancer(Object balancer) {
        // The balancer need not use the context's supplier, and only a private field tells which
        // one it has.
        Field field = ReflectionUtils.findField(balancer.getClass(), null, SingletonSupplier.class);
        return isSprings(balancer)
                && field != null
                && field.trySetAccessible()
                && ReflectionUtils.getField(field, balancer) instanceof SingletonSupplier<?> supplier
                && isSpringsChain(supplier.obtain());
    }

    /** Returns whether a supplier and all its delegates are Spring's own. */
    static boolean isSpringsChain(Object supplier) {
        return isSprings(supplier)
                && (!(supplier instanceof DelegatingServiceInstanceListSupplier outer)
                        || isSpringsChain(outer.getDelegate()));
    }

    /** A subclass or a proxy does not count, because it may add rules. */
    private static boolean isSprings(Object part) {
        Class<?> type = part.getClass();
        return type == ClassUtils.getUserClass(type)
                && type.getPackageName().equals(ServiceInstanceListSupplier.class.getPackageName());
    }
}
