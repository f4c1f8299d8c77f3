package io.gossipdiscovery.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.spring.Lifecycles;
import io.gossipdiscovery.spring.actuator.GossipEndpoint;
import io.gossipdiscovery.spring.actuator.GossipHealthIndicator;
import io.gossipdiscovery.spring.actuator.GossipInfoContributor;
import io.gossipdiscovery.spring.discovery.GossipDiscoveryClient;
import io.gossipdiscovery.spring.discovery.GossipReactiveDiscoveryClient;
import io.gossipdiscovery.spring.internal.actuator.GossipMeters;
import io.gossipdiscovery.spring.internal.actuator.KeySanitizer;
import io.gossipdiscovery.spring.internal.discovery.ChangePublisher;
import io.gossipdiscovery.spring.internal.events.LocalEvents;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.internal.properties.UnknownPropertiesCheck;
import io.gossipdiscovery.spring.serviceregistry.GossipAutoServiceRegistration;
import io.gossipdiscovery.spring.serviceregistry.GossipRegistration;
import io.gossipdiscovery.spring.serviceregistry.GossipServiceRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.ClassUtils;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;

/** Which beans exist for which properties and libraries. */
class ConditionsTest {
    private static final List<String> ORIGINS = List.of(
            "io.gossipdiscovery.",
            "org.springframework.cloud.client.",
            "org.springframework.cloud.commons.",
            "org.springframework.cloud.loadbalancer.config.Load");

    private static final AutoConfigurations AUTO_CONFIGURATIONS =
            AutoConfigurations.of(ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
                    .filter(name -> ORIGINS.stream().anyMatch(name::startsWith))
                    .map(name -> ClassUtils.resolveClassName(name, null))
                    .toArray(Class<?>[]::new));

    private static final String[] DEFAULTS = {
        "spring.application.name=shop",
        "gossip.discovery.bind.port=0",
        "gossip.discovery.seeds=",
        "gossip.discovery.cluster=test-" + UUID.randomUUID(),
        "gossip.discovery.shutdown.drain=0s",
        "eureka.client.enabled=false",
        "management.endpoints.web.exposure.include=*"
    };

    private final ApplicationContextRunner plain = new ApplicationContextRunner()
            .withConfiguration(AUTO_CONFIGURATIONS)
            .withPropertyValues(DEFAULTS);

    private final WebApplicationContextRunner web = new WebApplicationContextRunner()
            .withConfiguration(AUTO_CONFIGURATIONS)
            .withPropertyValues(DEFAULTS);

    @Test
    void aWebApplicationHasEverything() {
        web.run(context -> assertThat(context)
                .hasNotFailed()
                .hasSingleBean(NodeLifecycle.class)
                .hasSingleBean(GossipDiscoveryClient.class)
                .hasSingleBean(GossipReactiveDiscoveryClient.class)
                .hasSingleBean(ChangePublisher.class)
                .hasSingleBean(GossipServiceRegistry.class)
                .hasSingleBean(GossipRegistration.class)
                .hasSingleBean(GossipAutoServiceRegistration.class)
                .hasSingleBean(GossipHealthIndicator.class)
                .hasSingleBean(GossipEndpoint.class)
                .hasSingleBean(GossipInfoContributor.class)
                .doesNotHaveBean("gossip.discoveryReady"));
    }

    @Test
    void aReactiveWebApplicationIsRegistered() {
        new ReactiveWebApplicationContextRunner()
                .withConfiguration(AUTO_CONFIGURATIONS)
                .withPropertyValues(DEFAULTS)
                .run(context -> assertThat(context).hasNotFailed().hasSingleBean(GossipAutoServiceRegistration.class));
    }

    @Test
    void anApplicationWithoutWebServerIsNotRegistered() {
        plain.withPropertyValues("spring.application.name=")
                .run(context -> assertThat(context)
                        .hasNotFailed()
                        .hasSingleBean(GossipDiscoveryClient.class)
                        .hasSingleBean(GossipServiceRegistry.class)
                        .hasBean("gossip.discoveryReady")
                        .hasSingleBean(GossipRegistration.class)
                        .doesNotHaveBean(GossipAutoServiceRegistration.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"gossip.discovery.enabled", "spring.cloud.discovery.enabled"})
    void eachMainSwitchLeavesOnlyLocalEventsAndTheChecksOfKeysAndProperties(String property) {
        web.withPropertyValues(property + "=false").run(context -> {
            assertThat(context).hasNotFailed();
            assertThat(context.getBeansOfType(Object.class).values())
                    .<Class<?>>extracting(Object::getClass)
                    .filteredOn(type -> type.getName().startsWith("io.gossipdiscovery"))
                    .containsExactlyInAnyOrder(
                            LocalEvents.class,
                            GossipLocalEventsAutoConfiguration.class,
                            KeySanitizer.class,
                            GossipKeySanitizerAutoConfiguration.class,
                            UnknownPropertiesCheck.class,
                            GossipPropertiesCheckAutoConfiguration.class);
        });
    }

    @ParameterizedTest
    @CsvSource({
        "spring.cloud.discovery.blocking.enabled=false, GossipDiscoveryClient",
        "spring.cloud.discovery.reactive.enabled=false, GossipReactiveDiscoveryClient",
        "spring.cloud.service-registry.enabled=false, GossipServiceRegistry",
        "spring.cloud.service-registry.enabled=false, GossipRegistration",
        "spring.cloud.service-registry.auto-registration.enabled=false, GossipRegistration",
        "gossip.discovery.registration.enabled=false, GossipAutoServiceRegistration",
        "spring.cloud.loadbalancer.enabled=false, GossipCalledServicesAutoConfiguration",
        "management.health.gossip.enabled=false, GossipHealthIndicator",
        "management.info.gossip.enabled=false, GossipInfoContributor",
        "management.info.defaults.enabled=false, GossipInfoContributor",
        "management.endpoint.gossip.access=NONE, GossipEndpoint"
    })
    @Tag("slow")
    @Tag("boot3")
    void eachPartCanBeDisabled(String property, String bean) {
        web.withPropertyValues(property).run(context -> {
            assertThat(context).hasNotFailed();
            assertThat(beanTypes(context)).contains("NodeLifecycle").doesNotContain(bean);
        });
    }

    @ParameterizedTest
    @MethodSource
    @Tag("slow")
    @Tag("boot3")
    void withoutAnOptionalLibraryOnlyItsPartIsMissing(Class<?> library, Class<?> part) {
        assumeFalse(
                library == LoadBalancerClientFactory.class
                        && SpringBootVersion.getVersion().startsWith("3.4."),
                "Spring Cloud's own auto-configuration fails if only this class of its jar is hidden");
        web.withClassLoader(new FilteredClassLoader(library))
                .run(context -> assertThat(context)
                        .hasNotFailed()
                        .hasSingleBean(NodeLifecycle.class)
                        .hasSingleBean(GossipServiceRegistry.class)
                        .doesNotHaveBean(part));
    }

    static Stream<Arguments> withoutAnOptionalLibraryOnlyItsPartIsMissing() {
        return Stream.of(
                arguments(Flux.class, GossipReactiveDiscoveryClient.class),
                arguments(WebClient.class, GossipReactiveDiscoveryClient.class),
                arguments(LoadBalancerClientFactory.class, GossipCalledServicesAutoConfiguration.class),
                arguments(HealthIndicator.class, GossipHealthIndicator.class),
                arguments(Endpoint.class, GossipEndpoint.class),
                arguments(InfoContributor.class, GossipInfoContributor.class),
                arguments(MeterBinder.class, GossipMeters.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring.cloud.discovery.blocking.enabled", "spring.cloud.discovery.reactive.enabled"})
    void oneKindOfDiscoveryClientIsEnoughForTheLoadBalancer(String other) {
        plain.withPropertyValues(other + "=false")
                .run(context -> assertThat(context.getBean(LoadBalancerClientFactory.class)
                                .getInstance("cart", ServiceInstanceListSupplier.class))
                        .isNotNull());
    }

    @Test
    void beansOfTheApplicationReplaceOurs() {
        web.withUserConfiguration(OwnBeans.class).run(context -> {
            assertThat(context).hasNotFailed().hasSingleBean(NodeLifecycle.class);
            assertThat(context.getBean(NodeLifecycle.class).cluster()).isEqualTo("own");
            assertThat(context.getBean(GossipDiscoveryClient.class).getOrder()).isEqualTo(42);
        });
    }

    @Test
    void aChildContextSharesTheNodeOfItsParent() {
        plain.run(parent -> plain.withParent(parent).run(child -> {
            assertThat(child).hasNotFailed();
            assertThat(child.getBean(NodeLifecycle.class)).isSameAs(parent.getBean(NodeLifecycle.class));
            assertThat(child.getBeanFactory().containsLocalBean("gossip.node")).isFalse();
        }));
    }

    @Test
    void theOrderAmongDiscoveryClientsIsAProperty() {
        plain.withPropertyValues("gossip.discovery.order=-5").run(context -> {
            CompositeDiscoveryClient composite = (CompositeDiscoveryClient) context.getBean(DiscoveryClient.class);
            assertThat(composite.getDiscoveryClients().get(0)).isSameAs(context.getBean(GossipDiscoveryClient.class));
        });
    }

    @ParameterizedTest
    @CsvSource({"shop, shop", "'', application", "My Shop, application"})
    void switchingRegistrationOffKeepsABeanThatCanBeRegisteredByHand(String name, String service) {
        web.withPropertyValues("gossip.discovery.registration.enabled=false", "spring.application.name=" + name)
                .run(context -> {
                    GossipRegistration registration = context.getBean(GossipRegistration.class);
                    DiscoveryClient client = context.getBean(DiscoveryClient.class);
                    assertThat(client.getServices()).isEmpty();

                    context.getBean(GossipServiceRegistry.class).register(registration);

                    assertThat(client.getInstances(service)).hasSize(1);
                });
    }

    private static List<String> beanTypes(ApplicationContext context) {
        return context.getBeansOfType(Object.class).values().stream()
                .map(bean -> bean.getClass().getSimpleName())
                .toList();
    }

    @Configuration(proxyBeanMethods = false)
    static class OwnBeans {

        @Bean
        NodeLifecycle ownNode() {
            return Lifecycles.of(NodeConfig.local().cluster("own"), Duration.ofSeconds(1));
        }

        @Bean
        GossipDiscoveryClient ownClient(NodeLifecycle node) {
            return new GossipDiscoveryClient(node, 42, List.of());
        }
    }
}
