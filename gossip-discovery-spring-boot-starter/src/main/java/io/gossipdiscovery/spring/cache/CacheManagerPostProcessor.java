package io.gossipdiscovery.spring.cache;

import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/** Proxies each {@link CacheManager} so that the configured caches broadcast their evictions. */
public final class CacheManagerPostProcessor implements BeanPostProcessor {
    private final ObjectProvider<SharedCaches> caches;

    public CacheManagerPostProcessor(ObjectProvider<SharedCaches> caches) {
        this.caches = caches;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!(bean instanceof CacheManager)) {
            return bean;
        }
        ProxyFactory proxy = new ProxyFactory(bean);
        proxy.setProxyTargetClass(true); // applications may inject the concrete class
        proxy.addAdvice(
                (MethodInterceptor)
                        call -> {
                            Object result = call.proceed();
                            return result instanceof Cache cache
                                    ? caches.getObject().share(cache)
                                    : result;
                        });
        return proxy.getProxy();
    }
}
