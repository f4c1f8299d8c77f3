package io.gossipdiscovery.spring.serviceregistry;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.NeedsSeveralAddresses;
import io.gossipdiscovery.spring.node.GossipNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.restart.RestartEndpoint;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

/** What an application registers follows its code, its properties and its servers. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class ChangingRegistrationTest {

    private final Applications applications = new Applications();

    @AfterEach
    void close() {
        applications.close();
    }

    @Test
    void eachChangeOfTheMapIsAnnounced() {
        ConfigurableApplicationContext shop = applications.start("shop", small(), "spring.application.version=");
        Map<String, String> metadata = shop.getBean(GossipRegistration.class).getMetadata();

        metadata.putAll(Map.of("a", "1", "b", "2", "c", "3"));
        metadata.remove("a");
        metadata.keySet().removeIf(key -> key.startsWith("management"));
        metadata.replaceAll((key, value) -> value + "0");
        metadata.merge("c", "!", String::concat);

        assertThat(registered(shop).metadata())
                .isEqualTo(Map.of("b", "20", "c", "30!"))
                .isEqualTo(metadata);
    }

    @Test
    void copiesThatARunnerRegistersAreListedAndOneWithTheSameIdFollowsTheApplication() {
        ConfigurableApplicationContext shop = applications.start("shop", small(Copier.class));
        GossipDiscovery node = shop.getBean(GossipNode.class).discovery();

        assertThat(shop.getBean(Copier.class).statuses).containsExactly("STARTING", "STARTING");
        assertThat(node.select("shop").instances())
                .singleElement()
                .matches(it -> it.metadata().containsKey("team"));
        assertThat(node.select("alias").instances()).hasSize(1);

        shop.getBean(GossipAutoServiceRegistration.class).overrideStatus(InstanceStatus.OUT_OF_SERVICE);
        assertThat(node.select("shop").instances()).isEmpty();
        shop.getBean(GossipAutoServiceRegistration.class).cancelOverride();
        AvailabilityChangeEvent.publish(shop, ReadinessState.REFUSING_TRAFFIC);
        assertThat(node.catalog().all("shop")).singleElement().matches(it -> !it.isUp());
    }

    /** Registers the application's own registration too early, and changed copies of it later. */
    @Configuration(proxyBeanMethods = false)
    static class Copier {
        final List<String> statuses = new ArrayList<>();

        @Bean
        SmartInitializingSingleton registerEarly(GossipServiceRegistry registry, GossipRegistration own) {
            return () -> {
                registry.register(own);
                statuses.add(registry.getStatus(own));
            };
        }

        @Bean
        ApplicationRunner registerCopies(GossipServiceRegistry registry, GossipRegistration own) {
            return arguments -> {
                registry.register(new GossipRegistration(own.instance().withMetadata("team", "sales")));
                registry.register(new GossipRegistration(
                        own.instance().withService("alias").withId("alias-1")));
                statuses.add(registry.getStatus(own));
            };
        }
    }

    @Test
    void aChangeThatIsTooLargeHasNoEffect() {
        ConfigurableApplicationContext shop = applications.start("shop", small());
        Map<String, String> metadata = shop.getBean(GossipRegistration.class).getMetadata();

        assertThatIllegalArgumentException().isThrownBy(() -> {
            for (int i = 0; i < 1000; i++) {
                metadata.put("key-" + i, "x".repeat(1000));
            }
        });

        assertThat(shop.getBean(GossipRegistration.class).instance()).isEqualTo(registered(shop));
    }

    @Test
    void aRefreshKeepsIdStatusAndWhatTheCodeHasChanged() {
        ConfigurableApplicationContext shop = applications.start("shop", "gossip.discovery.metadata.old=1");
        shop.getBean(GossipRegistration.class).getMetadata().put("docs", "/v3");
        shop.getBean(GossipRegistration.class).getMetadata().remove("old");
        Instance before = registered(shop);

        change(shop, "gossip.discovery.metadata.weight", "9");
        change(shop, "gossip.discovery.zone", "b");

        assertThat(registered(shop).withMetadata(before.metadata())).isEqualTo(before);
        assertThat(registered(shop).metadata())
                .containsAllEntriesOf(Map.of("docs", "/v3", "weight", "9", "zone", "b"))
                .doesNotContainKey("old");
    }

    @Test
    void aRefreshSaysWhatItCannotApply(CapturedOutput output) {
        ConfigurableApplicationContext shop = applications.start("shop");
        Instance before = registered(shop);

        change(shop, "gossip.discovery.probe.interval", "3s");
        change(shop, "gossip.discovery.metadata.weight", "20000");

        assertThat(registered(shop))
                .isEqualTo(before)
                .isEqualTo(shop.getBean(GossipRegistration.class).instance());
        assertThat(output)
                .contains("only when the application starts again: [gossip.discovery.probe.interval]")
                .containsSubsequence("cannot be used", "weight");
    }

    @Test
    void aRefreshDoesNotPublishAKeyAsMetadata(CapturedOutput output) {
        String key = "k".repeat(43) + "=";
        ConfigurableApplicationContext shop = applications.start("shop", small());
        Instance before = registered(shop);

        change(shop, "gossip.discovery.metadata.security.key", key);

        assertThat(registered(shop)).isEqualTo(before);
        assertThat(output).contains("would publish an encryption key").doesNotContain(key);
    }

    @Test
    void aRefreshChangesNeitherNameNorIdNorAddress(CapturedOutput output) {
        ConfigurableApplicationContext shop = applications.start("shop", small());
        Instance before = registered(shop);

        Map.of(
                        "gossip.discovery.service-name", "store",
                        "gossip.discovery.instance-id", "other",
                        "gossip.discovery.registration.port", "7000",
                        "gossip.discovery.registration.host", "localhost")
                .forEach((name, value) -> {
                    change(shop, name, value);

                    assertThat(registered(shop)).isEqualTo(before);
                    assertThat(output).contains("starts again: [" + name + "]");
                });
    }

    @Test
    void aRefreshDoesNotListADeregisteredInstanceAgain() {
        ConfigurableApplicationContext shop = applications.start("shop", small());
        GossipServiceRegistry registry = shop.getBean(GossipServiceRegistry.class);
        GossipRegistration registration = shop.getBean(GossipRegistration.class);
        registry.deregister(registration);

        change(shop, "gossip.discovery.metadata.weight", "9");
        assertThat(shop.getBean(GossipNode.class).discovery().registered()).isEmpty();

        registry.register(registration);
        assertThat(registered(shop).metadata()).containsEntry("weight", "9");
    }

    @Test
    void aRefreshChangesOnlyTheMetadataOfAnAdditionalService(CapturedOutput output) {
        String service = "gossip.discovery.services[0].";
        ConfigurableApplicationContext shop = applications.start(
                "shop",
                small(),
                "spring.main.web-application-type=none",
                service + "name=reports",
                service + "port=9090");
        Instance before = registered(shop);

        TestPropertyValues.of(
                        service + "name=reports",
                        service + "port=9091",
                        service + "scheme=https",
                        service + "metadata.team=sales")
                .applyTo(shop);
        shop.publishEvent(new EnvironmentChangeEvent(Set.of(service + "port", service + "metadata.team")));

        assertThat(registered(shop)).isEqualTo(before.withMetadata("team", "sales"));
        assertThat(output).contains("starts again: [" + service + "port]");
    }

    @Test
    void anOperatorCanEndAPause() {
        ConfigurableApplicationContext shop = applications.start(
                "shop",
                "management.endpoints.access.default=unrestricted",
                "management.endpoints.web.exposure.include=*");

        assertThat(shop.getBean(RestartEndpoint.PauseEndpoint.class).pause()).isTrue();
        assertThat(registered(shop).status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);

        shop.getBean(GossipServiceRegistry.class).setStatus(shop.getBean(GossipRegistration.class), "UP");
        assertThat(registered(shop).status()).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void aPausedApplicationCanBeResumed() {
        assumeTrue(
                SpringBootVersion.getVersion().compareTo("4.2") >= 0,
                "Before Spring Cloud 2026.0, the resume endpoint calls no pause handler");
        ConfigurableApplicationContext shop = applications.start(
                "shop",
                "management.endpoints.access.default=unrestricted",
                "management.endpoints.web.exposure.include=*");

        assertThat(shop.getBean(RestartEndpoint.PauseEndpoint.class).pause()).isTrue();
        assertThat(registered(shop).status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);

        assertThat(RestClient.create()
                        .post()
                        .uri("http://localhost:{port}/actuator/resume", Applications.port(shop))
                        .contentType(MediaType.APPLICATION_JSON)
                        .retrieve()
                        .body(String.class))
                .isEqualTo("true");
        assertThat(registered(shop).status()).isEqualTo(InstanceStatus.UP);
    }

    @Test
    @NeedsSeveralAddresses
    void theAddressesOfTheServersAreRegistered() {
        ConfigurableApplicationContext shop = applications.start(
                "shop", "server.address=127.0.0.5", "management.server.port=0", "management.server.address=127.0.0.6");

        assertThat(registered(shop).host()).isEqualTo("127.0.0.5");
        assertThat(registered(shop).metadata())
                .containsEntry("management.address", "127.0.0.6")
                .containsEntry("management.port", shop.getEnvironment().getProperty("local.management.port"));
        assertThat(Applications.call(shop, "shop")).isEqualTo(Applications.port(shop));
    }

    /** As after a restore from a checkpoint on another machine. */
    @Test
    @NeedsSeveralAddresses
    void aContextThatStartsAgainRegistersItsNewAddressAndAnotherId() {
        ConfigurableApplicationContext shop = applications.start("shop", small());
        Instance before = registered(shop);

        shop.stop();
        TestPropertyValues.of("gossip.discovery.bind.address=127.0.0.7").applyTo(shop);
        shop.start();

        assertThat(shop.getBean(GossipNode.class).discovery().self().address().host())
                .isEqualTo("127.0.0.7");
        assertThat(registered(shop).host()).isEqualTo("127.0.0.7");
        assertThat(registered(shop).port()).isEqualTo(Applications.port(shop));
        assertThat(registered(shop).id()).isNotEqualTo(before.id());
    }

    private static void change(ConfigurableApplicationContext context, String name, String value) {
        TestPropertyValues.of(Map.of(name, value)).applyTo(context);
        context.publishEvent(new EnvironmentChangeEvent(context, Set.of(name)));
    }

    private static Instance registered(ApplicationContext context) {
        var registered = context.getBean(GossipNode.class).discovery().registered();
        assertThat(registered).hasSize(1);
        return registered.get(0);
    }
}
