package io.gossipdiscovery.spring.internal.loadbalancer;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequest;
import org.springframework.util.ReflectionUtils;

/**
 * Ensures that a retry runs the interceptors that follow the load balancer, such as one that adds a
 * token. Spring Framework 6 takes interceptors from an iterator, so a retry would skip them. This
 * class resets the iterator by reflection. If that fails, the request is not retried.
 */
final class LaterInterceptors {
    private LaterInterceptors() {}

    /**
     * Returns an action that resets the interceptor chain for a retry, or null if that is not
     * possible.
     */
    static @Nullable Runnable mark(LoadBalancerRequest<?> call) {
        try {
            Object execution = read(read(call, "clientHttpRequestData"), "execution");
            Field position = field(execution, "iterator");
            Iterator<?> later = (Iterator<?>) position.get(execution);
            // Write the same value back, to test that the field is writable before the next lines
            // consume the iterator.
            position.set(execution, later);
            List<Object> interceptors = new ArrayList<>();
            later.forEachRemaining(interceptors::add);
            Runnable rewind = () -> ReflectionUtils.setField(position, execution, interceptors.iterator());
            rewind.run();
            return rewind;
        } catch (ReflectiveOperationException | RuntimeException e) {
            return null;
        }
    }

    private static Object read(Object owner, String name) throws ReflectiveOperationException {
        return field(owner, name).get(owner);
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
