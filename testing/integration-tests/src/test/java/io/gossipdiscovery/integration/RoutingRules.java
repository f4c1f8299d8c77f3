package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Callers.SERVICE;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClientsProperties;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerExchangeFilterFunction;
import org.springframework.cloud.gateway.config.GatewayLoadBalancerProperties;
import org.springframework.cloud.gateway.filter.ReactiveLoadBalancerClientFilter;
import org.springframework.cloud.loadbalancer.blocking.client.BlockingLoadBalancerClient;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.DiscoveryClientServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.WeightedServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.loadbalancer.support.SimpleObjectProvider;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/** The ways in which applications keep a request within one version of a service. */
final class RoutingRules {
    /** Stands for a thread-local, which another request takes over once an attempt has started. */
    static volatile String wanted;

    /** The ports of the instances at which attempts have started. */
    static final List<Integer> attempts = new CopyOnWriteArrayList<>();

    private RoutingRules() {}

    private static List<ServiceInstance> keepWanted(List<ServiceInstance> all) {
        return all.stream()
                .filter(it -> it.getMetadata().get("group").equals(wanted))
                .toList();
    }

    private static ServiceInstanceListSupplier discovery(ConfigurableApplicationContext context) {
        return ServiceInstanceListSupplier.builder().withDiscoveryClient().build(context);
    }

    private static ServiceInstanceListSupplier narrow(ServiceInstanceListSupplier source) {
        return new DelegatingServiceInstanceListSupplier(source) {
            @Override
            public Flux<List<ServiceInstance>> get() {
                return delegate.get().map(RoutingRules::keepWanted);
            }
        };
    }

    static class NextRequest implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {
        @Override
        public void onStart(Request<Object> request) {}

        @Override
        public void onStartRequest(Request<Object> request, Response<ServiceInstance> chosen) {
            attempts.add(chosen.getServer().getPort());
            wanted = "v2";
        }

        @Override
        public void onComplete(CompletionContext<Object, ServiceInstance, Object> completion) {}
    }

    static class SpringsSuppliers {
        @Bean
        ServiceInstanceListSupplier supplier(ConfigurableApplicationContext context) {
            return ServiceInstanceListSupplier.builder()
                    .withDiscoveryClient()
                    .withCaching()
                    .withHints()
                    .build(context);
        }
    }

    static class SpringsBalancer {
        @Bean
        ReactorServiceInstanceLoadBalancer balancer(ObjectProvider<ServiceInstanceListSupplier> supplier) {
            return new RoundRobinLoadBalancer(supplier, SERVICE);
        }
    }

    static class OwnSupplier {
        @Bean
        ServiceInstanceListSupplier supplier(ConfigurableApplicationContext context) {
            return narrow(discovery(context));
        }
    }

    static class OwnSupplierBehindSprings {
        @Bean
        ServiceInstanceListSupplier supplier(ConfigurableApplicationContext context) {
            return ServiceInstanceListSupplier.builder()
                    .withBase(narrow(discovery(context)))
                    .withWeighted()
                    .withHints()
                    .build(context);
        }
    }

    static class AsynchronousSubclass {
        @Bean
        ServiceInstanceListSupplier supplier(ConfigurableApplicationContext context) {
            return new WeightedServiceInstanceListSupplier(discovery(context)) {
                @Override
                public Flux<List<ServiceInstance>> get() {
                    return super.get().map(RoutingRules::keepWanted).subscribeOn(Schedulers.boundedElastic());
                }
            };
        }
    }

    static class OwnDiscoveryClient {
        @Bean
        ServiceInstanceListSupplier supplier(ConfigurableApplicationContext context) {
            DiscoveryClient narrowing = new CompositeDiscoveryClient(List.of(context.getBean(DiscoveryClient.class))) {
                @Override
                public List<ServiceInstance> getInstances(String service) {
                    return keepWanted(super.getInstances(service));
                }
            };
            return new DiscoveryClientServiceInstanceListSupplier(narrowing, context.getEnvironment());
        }
    }

    static class SpringsBalancerWithPrivateSupplier {
        @Bean
        ReactorServiceInstanceLoadBalancer balancer(ServiceInstanceListSupplier supplier) {
            return new RoundRobinLoadBalancer(new SimpleObjectProvider<>(narrow(supplier)), SERVICE);
        }
    }

    static class OwnBalancer {
        @Bean
        ReactorServiceInstanceLoadBalancer balancer(ServiceInstanceListSupplier supplier) {
            return new SpringsBalancerWithPrivateSupplier().balancer(supplier)::choose;
        }
    }

    /** Replaces the parts that ask the service's load balancer, and lets them ask another one. */
    static class OwnFilters {
        private final LoadBalancerClientFactory bypass;

        OwnFilters(LoadBalancerClientFactory real) {
            bypass = new LoadBalancerClientFactory(new LoadBalancerClientsProperties()) {
                @Override
                public <T> T getInstance(String service, Class<T> type) {
                    return type.cast(
                            new OwnBalancer().balancer(real.getInstance(service, ServiceInstanceListSupplier.class)));
                }

                @Override
                public <T> Map<String, T> getInstances(String service, Class<T> type) {
                    return real.getInstances(service, type);
                }
            };
        }

        @Bean
        LoadBalancerClient ownClient() {
            return new BlockingLoadBalancerClient(bypass);
        }

        @Bean
        ReactorLoadBalancerExchangeFilterFunction ownWebClientFilter() {
            return new ReactorLoadBalancerExchangeFilterFunction(bypass, List.of());
        }

        @Bean
        ReactiveLoadBalancerClientFilter ownGatewayFilter() {
            return new ReactiveLoadBalancerClientFilter(bypass, new GatewayLoadBalancerProperties());
        }
    }
}
