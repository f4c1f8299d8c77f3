package io.gossipdiscovery.spring.internal.loadbalancer;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.EmptyResponse;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.loadbalancer.core.NoopServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.core.SelectedInstanceCallback;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.util.function.SingletonSupplier;
import reactor.core.publisher.Mono;

/**
 * Round robin over what the application's supplier chain offers, which passes over the instances that leave this caller's
 * calls unanswered. It is a {@link RoundRobinLoadBalancer}, because applications may ask for that type. Thread-safe.
 */
final class AnsweringRoundRobin extends RoundRobinLoadBalancer implements AopInfrastructureBean {
    private static final Logger log = LoggerFactory.getLogger(RoundRobinLoadBalancer.class);

    private final String service;
    private final SingletonSupplier<ServiceInstanceListSupplier> chain;
    private final AnswerReporter answers;
    private final AtomicInteger turn =
            new AtomicInteger(ThreadLocalRandom.current().nextInt());

    AnsweringRoundRobin(ObjectProvider<ServiceInstanceListSupplier> suppliers, String service, AnswerReporter answers) {
        super(suppliers, service);
        this.service = service;
        this.answers = answers;
        chain = SingletonSupplier.of(() -> suppliers.getIfAvailable(NoopServiceInstanceListSupplier::new));
    }

    @Override
    @SuppressWarnings("rawtypes")
    public Mono<Response<ServiceInstance>> choose(Request request) {
        ServiceInstanceListSupplier supplier = chain.obtain();
        return supplier.get(request).next().map(offered -> {
            if (offered.isEmpty()) {
                log.warn("No servers available for service: {}", service);
                return new EmptyResponse();
            }
            ServiceInstance chosen = answers.choose(offered, turn);
            if (supplier instanceof SelectedInstanceCallback callback) {
                callback.selectedServiceInstance(chosen);
            }
            return new DefaultResponse(chosen);
        });
    }
}
