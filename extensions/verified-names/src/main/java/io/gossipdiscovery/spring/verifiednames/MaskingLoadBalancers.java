package io.gossipdiscovery.spring.verifiednames;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.client.loadbalancer.RetryableRequestContext;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.function.SingletonSupplier;

import reactor.core.publisher.Mono;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Makes load balancers return a {@link MaskedInstance} for each service whose name must be verified
 * against the server's TLS certificate. To do so, it proxies the {@link LoadBalancerClientFactory},
 * from which all HTTP clients get their load balancers, including custom ones.
 */
final class MaskingLoadBalancers
        implements BeanPostProcessor, PriorityOrdered, SmartInitializingSingleton {
    private final ListableBeanFactory beans;
    private final Supplier<ServiceCertificates> certificates;
    private final Set<String> wrapped = ConcurrentHashMap.newKeySet();

    MaskingLoadBalancers(ListableBeanFactory beans) {
        this.beans = beans;
        this.certificates = SingletonSupplier.of(() -> beans.getBean(ServiceCertificates.class));
    }

    /**
     * Returns the highest precedence, so that this post-processor is active before another one
     * causes the load balancer factory to be created.
     */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!(bean instanceof LoadBalancerClientFactory)) {
            return bean;
        }
        ProxyFactory proxy = new ProxyFactory(bean);
        proxy.setProxyTargetClass(true);
        proxy.addAdvice((MethodInterceptor) this::mask);
        wrapped.add(name);
        return proxy.getProxy();
    }

    @Override
    public void afterSingletonsInstantiated() {
        Set<String> all = beans.getBeansOfType(LoadBalancerClientFactory.class).keySet();
        if (all.isEmpty() || !wrapped.containsAll(all)) {
            throw ServiceCertificates.refusal(
                    "the LoadBalancerClientFactory belongs to another context, is missing, or was"
                            + " created before the post-processors",
                    "Keep Spring Cloud LoadBalancer on, and inject its factory into"
                            + " post-processors as an ObjectProvider.");
        }
    }

    @SuppressWarnings("unchecked")
    private @Nullable Object mask(MethodInvocation call) throws Throwable {
        Object result = call.proceed();
        return result instanceof ReactiveLoadBalancer<?> balancer
                        && call.getArguments()[0] instanceof String service
                        && certificates.get().appliesTo(service)
                ? new Masking(
                        service,
                        certificates.get().requiresTls(service),
                        (ReactiveLoadBalancer<ServiceInstance>) balancer)
                : result;
    }

    private record Masking(
            String service, boolean requiresTls, ReactiveLoadBalancer<ServiceInstance> balancer)
            implements ReactorServiceInstanceLoadBalancer {
        @Override
        @SuppressWarnings("rawtypes")
        public Mono<Response<ServiceInstance>> choose(Request request) {
            // On a retry, replace the MaskedInstance of the previous attempt with the real instance
            // that it wraps. Otherwise, Spring Cloud would not find it in the instance list and
            // could not exclude it.
            if (request != null
                    && request.getContext() instanceof RetryableRequestContext retry
                    && retry.getPreviousServiceInstance() instanceof MaskedInstance previous) {
                retry.setPreviousServiceInstance(MaskedInstance.unmask(previous));
            }
            return Mono.from(balancer.choose(request)).map(this::mask);
        }

        private Response<ServiceInstance> mask(Response<ServiceInstance> chosen) {
            ServiceInstance real = chosen.getServer();
            return real != null && (requiresTls || real.isSecure())
                    ? new DefaultResponse(new MaskedInstance(service, real))
                    : chosen;
        }
    }
}
