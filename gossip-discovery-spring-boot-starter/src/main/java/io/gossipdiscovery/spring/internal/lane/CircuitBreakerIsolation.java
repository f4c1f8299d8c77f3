package io.gossipdiscovery.spring.internal.lane;

import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.reactor.circuitbreaker.operator.CircuitBreakerOperator;
import io.github.resilience4j.spring6.circuitbreaker.configure.ReactorCircuitBreakerAspectExt;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.aopalliance.intercept.MethodInterceptor;
import org.aspectj.lang.ProceedingJoinPoint;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.circuitbreaker.ReactiveCircuitBreaker;
import org.springframework.core.NativeDetector;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Keeps lane calls away from the Resilience4j circuit breakers of a shared application, so that a
 * broken preview opens none for everybody. Time limits and fallbacks still apply to those calls.
 *
 * <p>Spring Cloud's factories, Feign, the annotation and both gateways ask the registry for their
 * breaker in each call, so this class wraps that bean. Resilience4j has no extension point that
 * knows the request.
 */
public final class CircuitBreakerIsolation implements BeanPostProcessor {
    /** The methods by which a breaker admits a call and learns its outcome. */
    private static final Set<String> CALL_METHODS = Set.of(
            "tryAcquirePermission", "acquirePermission", "releasePermission", "onError", "onSuccess", "onResult");

    // Named, because an application may have only some of the modules of Resilience4j.
    private static final String FACTORY =
            "org.springframework.cloud.circuitbreaker.resilience4j.Resilience4JCircuitBreakerFactory";
    private static final String REACTIVE_FACTORY =
            "org.springframework.cloud.circuitbreaker.resilience4j.ReactiveResilience4JCircuitBreakerFactory";
    private static final String REACTIVE_ASPECT =
            "io.github.resilience4j.spring6.circuitbreaker.configure.ReactorCircuitBreakerAspectExt";

    private final boolean isInLane;

    /** In a lane, every call has the header, and so the breakers count them all. */
    public CircuitBreakerIsolation(boolean isInLane) {
        this.isInLane = isInLane;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        String type = bean.getClass().getName();
        if (type.equals(FACTORY)) {
            return mapResults(bean, true, WithLaneHeader::wrap);
        }
        if (isInLane) {
            return bean;
        }
        if (bean instanceof CircuitBreakerRegistry) {
            return mapResults(
                    bean,
                    false,
                    it -> it instanceof CircuitBreaker breaker ? forRequest(breaker, IncomingHeaders.current()) : it);
        }
        return switch (type) {
            case REACTIVE_FACTORY -> mapResults(bean, true, Deferred::wrap);
            case REACTIVE_ASPECT -> ReactiveAspect.create();
            default -> bean;
        };
    }

    private static Object mapResults(Object bean, boolean proxyTargetClass, UnaryOperator<@Nullable Object> change) {
        if (NativeDetector.inNativeImage()) {
            return bean; // it cannot generate classes
        }
        ProxyFactory proxy = new ProxyFactory(bean);
        proxy.setProxyTargetClass(proxyTargetClass);
        proxy.addAdvice((MethodInterceptor) call -> change.apply(call.proceed()));
        return proxy.getProxy(bean.getClass().getClassLoader());
    }

    /**
     * For a lane request, returns a breaker that passes admission and outcome to a throwaway
     * breaker. All other methods go to the shared one, so that no listener is lost.
     */
    private static CircuitBreaker forRequest(CircuitBreaker shared, IncomingHeaders request) {
        if (request.laneHeader == null) {
            return shared;
        }
        CircuitBreaker own = CircuitBreaker.of(shared.getName(), shared.getCircuitBreakerConfig());
        InvocationHandler handler = (proxy, method, arguments) -> method.isDefault()
                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                : AopUtils.invokeJoinpointUsingReflection(
                        CALL_METHODS.contains(method.getName()) ? own : shared, method, arguments);
        return (CircuitBreaker) Proxy.newProxyInstance(
                CircuitBreaker.class.getClassLoader(), new Class<?>[] {CircuitBreaker.class}, handler);
    }

    /**
     * Takes the lane header to the thread on which a breaker runs its call. Spring Cloud passes the
     * observation on only for breakers that are created after the factory has received its {@code
     * ObservationRegistry}.
     */
    private record WithLaneHeader(org.springframework.cloud.client.circuitbreaker.CircuitBreaker breaker)
            implements org.springframework.cloud.client.circuitbreaker.CircuitBreaker {
        static @Nullable Object wrap(@Nullable Object result) {
            return result instanceof org.springframework.cloud.client.circuitbreaker.CircuitBreaker it
                    ? new WithLaneHeader(it)
                    : result;
        }

        @Override
        public <T> T run(Supplier<T> call) {
            return breaker.run(withLaneHeader(call));
        }

        @Override
        public <T> T run(Supplier<T> call, Function<Throwable, T> fallback) {
            return breaker.run(withLaneHeader(call), fallback);
        }

        private static <T> Supplier<T> withLaneHeader(Supplier<T> call) {
            IncomingHeaders request = IncomingHeaders.current();
            return request.laneHeader == null ? call : () -> request.during(call);
        }
    }

    /** Asks the registry only at the subscription, when the request is known. */
    private record Deferred(ReactiveCircuitBreaker breaker) implements ReactiveCircuitBreaker {
        static @Nullable Object wrap(@Nullable Object result) {
            return result instanceof ReactiveCircuitBreaker it ? new Deferred(it) : result;
        }

        @Override
        public <T> Mono<T> run(Mono<T> call, Function<Throwable, Mono<T>> fallback) {
            return Mono.deferContextual(it -> IncomingHeaders.current(it).during(() -> breaker.run(call, fallback)));
        }

        @Override
        public <T> Flux<T> run(Flux<T> call, Function<Throwable, Flux<T>> fallback) {
            return Flux.deferContextual(it -> IncomingHeaders.current(it).during(() -> breaker.run(call, fallback)));
        }
    }

    /** Does the same for the annotation on a method that returns a Mono or a Flux. */
    private static final class ReactiveAspect extends ReactorCircuitBreakerAspectExt {
        /** Returns an Object, so that the JVM loads this class only if it is needed. */
        static Object create() {
            return new ReactiveAspect();
        }

        @Override
        public Object handle(ProceedingJoinPoint method, CircuitBreaker shared, String name) throws Throwable {
            Object result = method.proceed();
            return result instanceof Mono<?> mono
                    ? mono.transformDeferredContextual((it, context) -> guard(it, shared, context))
                    : ((Flux<?>) result).transformDeferredContextual((it, context) -> guard(it, shared, context));
        }

        private static <T> Publisher<T> guard(Publisher<T> call, CircuitBreaker shared, ContextView context) {
            return CircuitBreakerOperator.<T>of(forRequest(shared, IncomingHeaders.current(context)))
                    .apply(call);
        }
    }
}
