package io.gossipdiscovery.spring.internal.loadbalancer;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.HealthCheckServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import reactor.core.publisher.Flux;

/**
 * Makes Spring's health checks follow the instances within the default drain. Each list that they get cancels the running
 * checks, so with a short refetch interval slow ones would never end. This supplier passes on only the changes.
 */
final class HealthChecks extends DelegatingServiceInstanceListSupplier {
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private HealthChecks(ServiceInstanceListSupplier delegate) {
        super(delegate);
    }

    /**
     * Rebuilds a predefined supplier with the same HTTP client, unless its checks repeat only with each refetch.
     *
     * @param name the name of the bean, which tells its blocking client
     */
    static ServiceInstanceListSupplier rebuild(
            HealthCheckServiceInstanceListSupplier checks,
            String name,
            boolean isReactive,
            ConfigurableApplicationContext context) {
        var settings = context.getBean(LoadBalancerClientFactory.class).getProperties(checks.getServiceId());
        if (settings != null && !settings.getHealthCheck().getRepeatHealthCheck()) {
            return checks;
        }
        var base = ServiceInstanceListSupplier.builder().withBase(new HealthChecks(checks.getDelegate()));

        var rebuilt = (HealthCheckServiceInstanceListSupplier) (isReactive
                        ? base.withHealthChecks()
                        : name.contains("RestClient")
                                ? base.withBlockingRestClientHealthChecks()
                                : base.withBlockingHealthChecks())
                .build(context);
        // Spring destroys only the bean that it has created.
        context.addApplicationListener((ApplicationListener<ContextClosedEvent>) closed -> rebuilt.destroy());
        return rebuilt;
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
        return Flux.defer(delegate)
                .repeatWhen(ends -> ends.delayElements(INTERVAL))
                .distinctUntilChanged(all -> all.stream()
                        .map(it -> Arrays.asList(it.getUri(), it.getMetadata()))
                        .collect(Collectors.toSet()));
    }
}
