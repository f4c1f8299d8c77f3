package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.VerifiedNamesCallers.BUNDLE;
import static io.gossipdiscovery.integration.VerifiedNamesCallers.URI_NAME;

import static org.assertj.core.api.Assertions.assertThat;

import feign.Client;
import feign.hc5.ApacheHttp5Client;

import io.gossipdiscovery.spring.verifiednames.GossipVerifiedNamesAutoConfiguration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClientsProperties;
import org.springframework.cloud.gateway.config.GatewayProperties;
import org.springframework.cloud.gateway.filter.NettyRoutingFilter;
import org.springframework.cloud.gateway.route.RouteDefinition;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.openfeign.loadbalancer.FeignBlockingLoadBalancerClient;
import org.springframework.context.annotation.Bean;
import org.springframework.http.client.BufferingClientHttpRequestFactory;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.http.client.reactive.JdkClientHttpConnector;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

import java.net.URI;
import java.util.List;

/** An application does not start if one of its clients cannot check names. */
@SuppressWarnings("removal")
class VerifiedNamesStartTest {
    private final ApplicationContextRunner unset =
            new ApplicationContextRunner()
                    .withConfiguration(
                            AutoConfigurations.of(GossipVerifiedNamesAutoConfiguration.class))
                    .withBean(
                            SslBundles.class,
                            () ->
                                    new DefaultSslBundleRegistry(
                                            "shop", SslBundle.of(SslStoreBundle.NONE)))
                    .withBean(
                            LoadBalancerClientFactory.class,
                            () ->
                                    new LoadBalancerClientFactory(
                                            new LoadBalancerClientsProperties()));
    private final ApplicationContextRunner set = unset.withPropertyValues(BUNDLE, URI_NAME);

    @Test
    void withoutTheSettingNothingIsAdded() {
        unset.withUserConfiguration(OwnFactory.class)
                .run(
                        context ->
                                assertThat(context.getBeanDefinitionNames())
                                        .noneMatch(
                                                name ->
                                                        name.matches(
                                                                "gossip.*|.*\\.verifiednames\\..*")));
    }

    @Test
    void halfOfTheSettingIsAnError() {
        fails(unset.withPropertyValues(BUNDLE), "verify.name is ''");
        fails(unset.withPropertyValues(URI_NAME), "verify.bundle is ''");
    }

    @ParameterizedTest
    @ValueSource(strings = {"spiffe://shop/orders", "*.{service}.shop", "shop/{service}"})
    void aNameMustFitOneService(String name) {
        fails(
                set.withPropertyValues("gossip.discovery.security.verify.name=" + name),
                "no URI or DNS name with {service}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"except=*", "allow-plaintext=stock reports"})
    void aListOfServicesTakesOnlyNames(String setting) {
        fails(
                set.withPropertyValues("gossip.discovery.security.verify." + setting),
                "is not the name of a service");
    }

    @Test
    void ownFactoriesAndConnectorsAreRefused() {
        fails(set.withUserConfiguration(OwnFactory.class), "'client' has its own request factory");
        fails(set.withUserConfiguration(OwnTimeout.class), "'client' has its own request factory");
        fails(set.withUserConfiguration(OwnConnector.class), "'client' has its own connector");
    }

    @Test
    void ofBootsBuildersOnlyTheSupportedOnesStart() {
        ApplicationContextRunner app = set.withUserConfiguration(FromBoot.class);
        app.withBean(ClientHttpRequestFactoryBuilder.class, ClientHttpRequestFactoryBuilder::jdk)
                .run(context -> assertThat(context).hasNotFailed());
        fails(
                app.withBean(
                        ClientHttpRequestFactoryBuilder.class,
                        ClientHttpRequestFactoryBuilder::httpComponents),
                "Choose 'jdk' or 'reactor'");
    }

    @Test
    void feignOnAnotherLibraryIsRefused() {
        fails(
                set.withBean(
                        Client.class,
                        () ->
                                new FeignBlockingLoadBalancerClient(
                                        new ApacheHttp5Client(), null, null, List.of())),
                "hc5.enabled=false");
    }

    @Test
    void aWebSocketRouteIsRefused() {
        RouteDefinition route = new RouteDefinition();
        route.setUri(URI.create("lb:wss://orders"));
        GatewayProperties routes = new GatewayProperties();
        routes.setRoutes(List.of(route));
        fails(
                set.withBean(GatewayProperties.class, () -> routes)
                        .withBean(
                                NettyRoutingFilter.class,
                                () -> new NettyRoutingFilter(null, null, null)),
                "lb:wss://orders uses WebSocket");
    }

    private static void fails(ApplicationContextRunner application, String sentence) {
        application.run(
                context -> assertThat(context).getFailure().hasStackTraceContaining(sentence));
    }

    static class OwnFactory {
        @Bean
        @LoadBalanced
        RestClient.Builder client() {
            return RestClient.builder().requestFactory(new JdkClientHttpRequestFactory());
        }
    }

    static class OwnTimeout {
        @Bean
        @LoadBalanced
        RestTemplate client() {
            SimpleClientHttpRequestFactory factory = new SimpleClientHttpRequestFactory();
            factory.setReadTimeout(1000);
            return new RestTemplate(factory);
        }
    }

    static class OwnConnector {
        @Bean
        @LoadBalanced
        WebClient.Builder client() {
            return WebClient.builder().clientConnector(new JdkClientHttpConnector());
        }
    }

    static class FromBoot {
        @Bean
        @LoadBalanced
        RestTemplate client(ClientHttpRequestFactoryBuilder<?> factories) {
            return new RestTemplate(new BufferingClientHttpRequestFactory(factories.build()));
        }
    }
}
