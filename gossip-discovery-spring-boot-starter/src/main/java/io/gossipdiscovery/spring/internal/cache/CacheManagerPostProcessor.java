package io.gossipdiscovery.spring.internal.cache;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.util.function.SingletonSupplier;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Proxies each {@link CacheManager} so that the configured caches broadcast their evictions. */
public final class CacheManagerPostProcessor implements BeanPostProcessor {
    private final Supplier<SharedCaches> caches;

    public CacheManagerPostProcessor(ObjectProvider<SharedCaches> caches) {
        this.caches = SingletonSupplier.of(caches::getObject);
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!(bean instanceof CacheManager manager)) {
            return bean;
        }
        ProxyFactory proxy = new ProxyFactory(bean);
        // Applications may inject the concrete class.
        proxy.setProxyTargetClass(!Modifier.isFinal(bean.getClass().getModifiers()));
        proxy.addAdvice((MethodInterceptor) call -> intercept(manager, call));
        return proxy.getProxy();
    }

    private @Nullable Object intercept(CacheManager manager, MethodInvocation call)
            throws Throwable {
        List<String> cleared =
                switch (call.getMethod().getName()) {
                    case "resetCaches" -> List.copyOf(manager.getCacheNames());
                    case "removeCache" ->
                            Stream.of(call.getArguments()).map(String::valueOf).toList();
                    default -> List.of();
                };
        Object result = call.proceed();
        if (!cleared.isEmpty()) {
            caches.get().cleared(cleared);
        }
        // A method that returns a subtype of Cache cannot return the wrapper.
        return result instanceof Cache cache && call.getMethod().getReturnType() == Cache.class
                ? caches.get().share(manager, cache)
                : result;
    }
}
