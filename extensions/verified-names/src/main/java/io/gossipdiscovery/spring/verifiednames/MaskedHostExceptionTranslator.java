package io.gossipdiscovery.spring.verifiednames;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.web.client.ResourceAccessException;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps placeholder host names ({@link MaskedHost}) out of the exceptions that the application
 * sees. To translate those exceptions, it wraps the beans that pass load-balanced requests to an
 * HTTP client.
 */
final class MaskedHostExceptionTranslator implements BeanPostProcessor {
    // The classes are referred to by name, because they need optional libraries.
    private static final Set<String> BLOCKING =
            Set.of(
                    "org.springframework.cloud.loadbalancer.blocking.client.BlockingLoadBalancerClient",
                    "org.springframework.cloud.gateway.server.mvc.handler.RestClientProxyExchange");
    private static final Set<String> REACTIVE =
            Set.of(
                    "org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerExchangeFilterFunction",
                    "org.springframework.cloud.client.loadbalancer.reactive.RetryableLoadBalancerExchangeFilterFunction");

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (Modifier.isFinal(bean.getClass().getModifiers())) {
            return bean;
        }
        if (isOneOf(BLOCKING, bean)) {
            return proxy(bean, new Blocking());
        }
        return isOneOf(REACTIVE, bean) ? proxy(bean, UnmaskingExchange.adviceFor(bean)) : bean;
    }

    private static boolean isOneOf(Set<String> classes, Object bean) {
        return Stream.<Class<?>>iterate(bean.getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(it -> classes.contains(it.getName()));
    }

    private static Object proxy(Object bean, MethodInterceptor advice) {
        ProxyFactory proxy = new ProxyFactory(bean);
        proxy.setProxyTargetClass(true); // applications may inject the concrete class
        proxy.addAdvice(advice);
        return proxy.getProxy();
    }

    private static final class Blocking implements MethodInterceptor {
        @Override
        public @Nullable Object invoke(MethodInvocation call) throws Throwable {
            try {
                return call.proceed();
            } catch (IOException e) {
                throw unmask(e);
            } catch (ResourceAccessException e) {
                String message = String.valueOf(e.getMessage());
                throw MaskedHost.isIn(message) && e.getCause() instanceof IOException cause
                        ? new ResourceAccessException(MaskedHost.unmaskAll(message), unmask(cause))
                        : e;
            }
        }

        private static IOException unmask(IOException failure) {
            return UnpreparedClientException.explains(failure)
                    ? new UnpreparedClientException()
                    : failure;
        }
    }
}
