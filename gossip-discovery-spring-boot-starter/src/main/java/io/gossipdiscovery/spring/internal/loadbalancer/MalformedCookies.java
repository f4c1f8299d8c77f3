package io.gossipdiscovery.spring.internal.loadbalancer;

import java.lang.reflect.Method;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerExchangeFilterFunction;
import org.springframework.cloud.client.loadbalancer.reactive.RetryableLoadBalancerExchangeFilterFunction;
import org.springframework.core.NativeDetector;
import org.springframework.http.ResponseCookie;
import org.springframework.util.ClassUtils;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;
import org.springframework.web.reactive.function.client.support.ClientResponseWrapper;

/**
 * Hides a malformed cookie from the load balancer's filter of a {@code WebClient}. That filter parses the cookies for
 * each {@code LoadBalancerLifecycle}, such as ours, and would fail the call. The application gets the original response.
 *
 * <p>The filter is proxied rather than wrapped, because applications inject it by its class.
 */
public final class MalformedCookies implements BeanPostProcessor, AopInfrastructureBean {

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        boolean isFilter = bean instanceof ReactorLoadBalancerExchangeFilterFunction
                || bean instanceof RetryableLoadBalancerExchangeFilterFunction;
        // A proxy would break an application's own subclass, if that has final methods or public fields.
        if (!isFilter
                || !bean.getClass().getName().matches("(org\\.springframework|io\\.gossipdiscovery)\\..*")
                || NativeDetector.inNativeImage()) {
            return bean;
        }
        ExchangeFilterFunction lenient = (request, next) -> ((ExchangeFilterFunction) bean)
                .filter(request, it -> next.exchange(it).map(Lenient::new))
                .map(it -> it instanceof Lenient wrapper ? wrapper.response() : it);
        ProxyFactory proxy = new ProxyFactory(bean);
        proxy.setProxyTargetClass(true);
        proxy.addAdvice((MethodInterceptor) call -> {
            Method method = ClassUtils.getMethodIfAvailable(
                    ExchangeFilterFunction.class,
                    call.getMethod().getName(),
                    call.getMethod().getParameterTypes());
            return method == null
                    ? call.proceed()
                    : AopUtils.invokeJoinpointUsingReflection(lenient, method, call.getArguments());
        });
        return proxy.getProxy();
    }

    private static final class Lenient extends ClientResponseWrapper {
        Lenient(ClientResponse response) {
            super(response);
        }

        @Override
        public MultiValueMap<String, ResponseCookie> cookies() {
            try {
                return super.cookies();
            } catch (IllegalArgumentException e) {
                return new LinkedMultiValueMap<>();
            }
        }
    }
}
