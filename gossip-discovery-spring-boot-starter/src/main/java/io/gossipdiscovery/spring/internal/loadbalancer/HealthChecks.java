package io.gossipdiscovery.spring.internal.loadbalancer;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerProperties.HealthCheck;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.HealthCheckServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import reactor.core.publisher.ConnectableFlux;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Offers the instances that are currently listed and have passed Spring's health checks. Each call compares the two
 * lists, so an instance that stops leaves at once, without waiting for the checks of the others. Spring cancels its
 * running checks whenever it gets a list, so this class passes a list on only if it has changed. Thread-safe.
 */
final class HealthChecks extends DelegatingServiceInstanceListSupplier {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration REPEAT_DELAY = Duration.ofSeconds(1);

    /** How often a failed first check is repeated. Afterwards, the instance waits for the regular checks. */
    private static final int MAX_REPEATS = 10;

    /** Turns lists of instances into the results of Spring's checks. */
    private final UnaryOperator<Flux<List<ServiceInstance>>> checks;

    private final Duration interval;

    /** The instances that have passed the regular checks. */
    private final ConnectableFlux<Map<URI, ServiceInstance>> passed;

    /** The addresses whose check is being repeated, and whether it has passed. */
    private final Map<URI, Boolean> repeated = new ConcurrentHashMap<>();

    private record Lists(String getServiceId, Flux<List<ServiceInstance>> get) implements ServiceInstanceListSupplier {}

    private HealthChecks(
            ServiceInstanceListSupplier source,
            UnaryOperator<Flux<List<ServiceInstance>>> checks,
            Duration interval,
            ConfigurableApplicationContext context) {
        super(ServiceInstanceListSupplier.builder()
                .withBase(source)
                .withCaching()
                .build(context));
        this.checks = checks;
        this.interval = interval;
        Flux<List<ServiceInstance>> changes = Flux.defer(source)
                .repeatWhen(ends -> ends.delayElements(POLL_INTERVAL))
                .distinctUntilChanged(all -> byAddress(all).keySet())
                .flatMap(all -> Flux.fromIterable(all).flatMap(this::repeat).mergeWith(Mono.just(all)));
        passed = checks.apply(changes).map(HealthChecks::byAddress).replay(1);
    }

    /**
     * Rebuilds Spring's predefined supplier with the same HTTP client, unless {@code repeat-health-check} is false.
     *
     * @param name the name of the bean, which shows whether blocking checks use RestClient or RestTemplate
     */
    static ServiceInstanceListSupplier rebuild(
            HealthCheckServiceInstanceListSupplier predefined,
            String name,
            boolean isReactive,
            ConfigurableApplicationContext context) {
        String service = predefined.getServiceId();
        var properties = context.getBean(LoadBalancerClientFactory.class).getProperties(service);
        HealthCheck settings = properties == null ? new HealthCheck() : properties.getHealthCheck();
        if (!settings.getRepeatHealthCheck()) {
            return predefined;
        }
        UnaryOperator<Flux<List<ServiceInstance>>> checks = lists -> {
            var base = ServiceInstanceListSupplier.builder().withBase(new Lists(service, lists));
            return (isReactive
                            ? base.withHealthChecks()
                            : name.contains("RestClient")
                                    ? base.withBlockingRestClientHealthChecks()
                                    : base.withBlockingHealthChecks())
                    .build(context)
                    .get();
        };
        HealthChecks rebuilt = new HealthChecks(predefined.getDelegate(), checks, settings.getInterval(), context);
        var running = rebuilt.passed.connect();
        // Spring destroys only the bean that it has created.
        context.addApplicationListener((ApplicationListener<ContextClosedEvent>) closed -> running.dispose());
        return rebuilt;
    }

    /**
     * Checks an instance apart from the others, until the regular checks list it. A new instance is announced shortly
     * before its health endpoint is up, so it may fail its first check, and the next one would take a whole interval.
     * The result is always empty.
     */
    private Mono<List<ServiceInstance>> repeat(ServiceInstance instance) {
        URI address = instance.getUri();
        if (repeated.putIfAbsent(address, false) != null) {
            return Mono.empty();
        }
        // A blocking check runs on the thread that delivers its list.
        Flux<List<ServiceInstance>> alone = Flux.just(List.of(instance)).publishOn(Schedulers.boundedElastic());
        return Mono.delay(REPEAT_DELAY)
                .flatMap(any -> checks.apply(alone).next())
                .repeat(MAX_REPEATS - 1)
                .filter(result -> !result.isEmpty())
                .next()
                .doOnNext(any -> repeated.put(address, true))
                .delayElement(interval.multipliedBy(2)) // by then, a regular check has ended
                .takeUntilOther(passed.filter(all -> all.containsKey(address)))
                .ignoreElement()
                .onErrorComplete()
                .doFinally(any -> repeated.remove(address));
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
        return delegate.get().concatMap(all -> {
            // An address leaves this map after the regular checks have listed it, so the map is read first.
            Map<URI, Boolean> early = Map.copyOf(repeated);
            return passed.next().map(regular -> {
                List<ServiceInstance> healthy = all.stream()
                        .filter(it -> regular.containsKey(it.getUri()) || early.getOrDefault(it.getUri(), false))
                        .toList();
                // Instances that drain still answer while their successors are being checked.
                return healthy.isEmpty() && !all.isEmpty() ? List.copyOf(regular.values()) : healthy;
            });
        });
    }

    private static Map<URI, ServiceInstance> byAddress(List<ServiceInstance> instances) {
        return instances.stream()
                .collect(Collectors.toMap(ServiceInstance::getUri, it -> it, (first, second) -> first));
    }
}
