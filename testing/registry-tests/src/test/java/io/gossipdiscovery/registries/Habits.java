package io.gossipdiscovery.registries;

import static io.gossipdiscovery.processes.Ports.freePort;
import static io.gossipdiscovery.registries.Application.operate;
import static io.gossipdiscovery.registries.Application.port;
import static io.gossipdiscovery.registries.Registry.EUREKA;
import static io.gossipdiscovery.registries.Registry.GOSSIP;
import static io.gossipdiscovery.registries.Servers.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.catalina.startup.Tomcat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.web.servlet.support.SpringBootServletInitializer;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancedExchangeFilterFunction;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.config.server.EnableConfigServer;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

/**
 * The same applications run with a real Eureka server and with gossip. They use only the API of
 * Spring Cloud. Where a test names a registry, the two differ on purpose, and switch.md says so.
 */
abstract class Habits {
    private static final Servers SERVERS = new Servers();

    /**
     * For each registry, an instance of "stock" that runs during all tests, and looks at others.
     */
    private static final Map<Registry, ConfigurableApplicationContext> STOCK = new EnumMap<>(Registry.class);

    private final Registry registry;
    private final ConfigurableApplicationContext stock;
    private final String name = "shop-" + UUID.randomUUID().toString().substring(0, 8);
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    @TempDir
    Path folder;

    Habits(Registry registry) {
        this.registry = registry;
        stock = STOCK.computeIfAbsent(registry, it -> builder().run(SERVERS.arguments("stock", Set.of(it))));
        awaitListed("stock", instance -> true);
    }

    @AfterEach
    void stopApplications() throws Exception {
        for (AutoCloseable it : started) {
            it.close();
        }
    }

    @AfterAll
    static void stopServers() {
        STOCK.values().forEach(ConfigurableApplicationContext::close);
        SERVERS.close();
    }

    @Test
    void beansFindAndCallOthersAndKnowTheirPortWhileTheyAreCreated() {
        int port = freePort();

        ConfigurableApplicationContext shop = start(builder(EarlyBeans.class), "server.port=" + port);

        assertThat(shop.getBean(Early.class)).isEqualTo(new Early(List.of(port(stock)), port(stock), port));
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring.config.import=configserver:", "spring.cloud.bootstrap.enabled=true"})
    void theConfigServerIsFoundByDiscovery(String way) {
        String server = "config-" + name;
        start(
                builder(ConfigServer.class),
                "spring.application.name=" + server,
                "spring.profiles.active=native",
                "spring.cloud.config.server.native.search-locations=classpath:/served/");
        awaitListed(server, instance -> true);

        ConfigurableApplicationContext shop = start(
                builder(),
                way,
                "spring.cloud.config.enabled=true",
                "spring.cloud.config.fail-fast=true",
                "spring.cloud.config.discovery.enabled=true",
                "spring.cloud.config.discovery.service-id=" + server);

        assertThat(shop.getEnvironment().getProperty("greeting")).isEqualTo("from the Config Server");
        if (way.contains("import")) { // Consul's jars break each refresh of a bootstrap context
            operate(shop, "refresh", Map.of());
            assertThat(shop.getEnvironment().getProperty("greeting")).isEqualTo("from the Config Server");
        }
    }

    @Test
    void callersUseTheVirtualHostNameAndNotTheAppname() {
        start(builder(), "eureka.instance.appname=app-" + name);
        awaitListed(name, instance -> true);
        start(
                builder(),
                registry == EUREKA
                        ? "eureka.instance.virtual-host-name=v" + name
                        : "gossip.discovery.service-name=v" + name);
        awaitListed("v" + name, instance -> true);

        assertThat(discovery().getInstances("app-" + name)).isEmpty();
    }

    @Test
    void aClientMayWriteTheSchemeLb() {
        RestClient blocking =
                stock.getBean("loadBalanced", RestClient.Builder.class).build();
        WebClient reactive = WebClient.builder()
                .filter(stock.getBean(LoadBalancedExchangeFilterFunction.class))
                .build();
        URI url = URI.create("lb://stock/port?item=a%20b%2Fc");

        assertThat(blocking.get().uri(url).retrieve().body(String.class)).isEqualTo("" + port(stock));
        assertThat(reactive.get().uri(url).retrieve().bodyToMono(String.class).block(LIMIT))
                .isEqualTo("" + port(stock));
    }

    @Test
    void callersSeeMetadataThatCodeAdds() {
        ConfigurableApplicationContext shop = start(builder(AddedMetadata.class));
        awaitListed(name, has("bean", "1").and(has("listener", "2")));

        shop.getBean(Registration.class).getMetadata().put("later", "3");
        if (registry == EUREKA) {
            operate(shop, "refresh", Map.of()); // Eureka reads the map again only then
        }

        awaitListed(name, has("bean", "1").and(has("later", "3")));
    }

    @Test
    void callersSeeChangedSettingsAfterARefresh() throws IOException {
        String settings = registry == EUREKA
                ? "eureka.instance.metadata-map.weight=%d\neureka.instance.metadata-map.zone=%s"
                : "gossip.discovery.metadata.weight=%d\ngossip.discovery.zone=%s";
        Path file = Files.writeString(folder.resolve("shop.properties"), settings.formatted(1, "a"));
        ConfigurableApplicationContext shop = start(builder(), "spring.config.import=" + file.toUri());
        awaitListed(name, has("weight", "1").and(has("zone", "a")));

        Files.writeString(file, settings.formatted(9, "b"));
        operate(shop, "refresh", Map.of());

        awaitListed(name, has("weight", "9").and(has("zone", "b")));
    }

    @Test
    void aPausedApplicationIsOutOfServiceUntilItIsResumed() {
        ConfigurableApplicationContext shop = start(builder());
        awaitListed(name, instance -> true);

        operate(shop, "pause", Map.of());
        awaitGone(name);

        operate(shop, "resume", Map.of());
        awaitListed(name, instance -> true);
    }

    /** With gossip, an application gets calls only when it is ready. */
    @Test
    void aRunnerThatDoesNotReturnKeepsCallersAwayOnlyWithGossip() {
        CompletableFuture<Void> isRunning = new CompletableFuture<>();
        CompletableFuture<Void> mayReturn = new CompletableFuture<>();
        ApplicationRunner runner = arguments -> {
            isRunning.complete(null);
            mayReturn.join();
        };
        ApplicationContextInitializer<GenericApplicationContext> withRunner =
                context -> context.registerBean(ApplicationRunner.class, () -> runner);
        CompletableFuture<?> shop = CompletableFuture.runAsync(
                () -> start(builder().initializers(withRunner)), work -> new Thread(work).start());
        try {
            await().atMost(LIMIT).until(isRunning::isDone);
            if (registry == GOSSIP) {
                await().atMost(LIMIT).until(() -> discovery().getServices().contains(name));
                assertThat(discovery().getInstances(name)).isEmpty();
            } else {
                awaitListed(name, instance -> true);
            }
        } finally {
            mayReturn.complete(null);
            shop.join();
        }
        awaitListed(name, instance -> true);
    }

    /** Eureka's client knows nothing about the scheme of the management port. */
    @Test
    void theManagementPortIsPublishedAndWithGossipAlsoTheTlsThatItInherits() throws Exception {
        Path keys = folder.resolve("keys.p12");
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        ChildProcess.runOrFail(
                "",
                List.of(
                        keytool,
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=localhost",
                        "-storepass",
                        "secret",
                        "-keystore",
                        keys.toString()));
        int port = freePort();

        start(
                builder(),
                "management.server.port=" + port,
                "server.ssl.key-store=" + keys.toUri(),
                "server.ssl.key-store-password=secret");

        awaitListed(
                name,
                has("management.port", "" + port).and(has("management.scheme", registry == GOSSIP ? "https" : null)));
    }

    @Test
    void aChildContextThatClosesIsGoneAndItsSiblingStays() {
        ConfigurableApplicationContext parent = start(
                new SpringApplicationBuilder(Parent.class).web(WebApplicationType.NONE),
                "spring.application.name=parent",
                "spring.cloud.refresh.enabled=false",
                "eureka.client.enabled=false");
        String refresh = "spring.cloud.refresh.enabled=true"; // Eureka needs it in its own context
        ConfigurableApplicationContext first =
                start(builder().parent(parent), "spring.application.name=first-" + name, refresh);
        ConfigurableApplicationContext second =
                start(builder().parent(parent), "spring.application.name=second-" + name, refresh);
        awaitListed("first-" + name, instance -> true);
        awaitListed("second-" + name, instance -> true);

        first.close();

        awaitGone("first-" + name);
        assertThat(Application.call(stock, "second-" + name)).isPositive();
        assertThat(second.isRunning()).isTrue();
    }

    @Test
    void aWarIsRegisteredWithThePortFromItsSettings() throws Exception {
        Tomcat tomcat = new Tomcat();
        tomcat.setBaseDir(folder.toString());
        tomcat.setPort(0);
        tomcat.getConnector();
        tomcat.init();
        started.push(tomcat::destroy);
        int port = tomcat.getConnector().getLocalPort();
        String[] arguments = SERVERS.arguments(name, Set.of(registry), "server.port=" + port);
        SpringBootServletInitializer war = new SpringBootServletInitializer() {
            @Override
            protected SpringApplicationBuilder configure(SpringApplicationBuilder builder) {
                return builder.sources(Application.class)
                        .properties(Arrays.stream(arguments)
                                .map(it -> it.substring(2))
                                .toArray(String[]::new));
            }
        };
        tomcat.addContext("/shop", folder.toString())
                .addServletContainerInitializer((types, servlet) -> war.onStartup(servlet), null);
        tomcat.start();
        started.push(tomcat::stop);

        awaitListed(name, has("management.port", "" + port).and(instance -> instance.getPort() == port));
        if (registry == GOSSIP) { // Eureka's client does not know the path
            awaitListed(name, has("management.context-path", "/shop/actuator"));
        }
    }

    private static SpringApplicationBuilder builder(Class<?>... more) {
        return new SpringApplicationBuilder(Application.class).sources(more).registerShutdownHook(false);
    }

    private ConfigurableApplicationContext start(SpringApplicationBuilder builder, String... settings) {
        ConfigurableApplicationContext context = builder.run(SERVERS.arguments(name, Set.of(registry), settings));
        started.push(context);
        return context;
    }

    private DiscoveryClient discovery() {
        return stock.getBean(DiscoveryClient.class);
    }

    private void awaitListed(String service, Predicate<ServiceInstance> isAsExpected) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(discovery().getInstances(service))
                        .singleElement()
                        .matches(isAsExpected));
    }

    private void awaitGone(String service) {
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(discovery().getInstances(service)).isEmpty());
    }

    private static Predicate<ServiceInstance> has(String key, String value) {
        return instance -> Objects.equals(instance.getMetadata().get(key), value);
    }

    record Early(List<Integer> found, int answered, int ownPort) {}

    @FeignClient("stock")
    interface Stock {
        @GetMapping("/port")
        String port();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableFeignClients(clients = Stock.class)
    static class EarlyBeans {
        @Bean
        Early early(DiscoveryClient client, Stock stock, Registration own) {
            return new Early(
                    client.getInstances("stock").stream()
                            .map(ServiceInstance::getPort)
                            .toList(),
                    Integer.parseInt(stock.port()),
                    own.getPort());
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class AddedMetadata {
        @Bean
        ApplicationListener<InstancePreRegisteredEvent> addMetadata(Registration own) {
            own.getMetadata().put("bean", "1");
            return event -> event.getRegistration().getMetadata().put("listener", "2");
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableConfigServer
    static class ConfigServer {}

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Parent {}
}
