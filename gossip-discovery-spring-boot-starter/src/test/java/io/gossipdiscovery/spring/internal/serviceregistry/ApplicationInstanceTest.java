package io.gossipdiscovery.spring.internal.serviceregistry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.gossipdiscovery.internal.config.BindConfig;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.Settings;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.node.ConfigMapping;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.serviceregistry.GossipRegistration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cloud.commons.util.InetUtilsProperties;
import org.springframework.mock.env.MockEnvironment;

class ApplicationInstanceTest {
    private final MockEnvironment environment = new MockEnvironment().withProperty("spring.application.name", "Shop");

    @Test
    void theServiceHasTheNameOfTheApplication() {
        assertThat(create().service()).isEqualTo("Shop");
        assertThat(create("service-name=cart").service()).isEqualTo("cart");
    }

    @Test
    void theIdIsRandomUnlessSet() {
        assertThat(create().id()).matches("Shop-[0-9a-f]{8}").isNotEqualTo(create().id());
        assertThat(create("instance-id=shop-7").id()).isEqualTo("shop-7");
    }

    @Test
    void callersUseTheAdvertisedAddress() {
        assertThat(create().host()).isEqualTo("127.0.0.1");
        assertThat(create("advertise.address=127.0.0.9").host()).isEqualTo("127.0.0.9");
    }

    @ParameterizedTest
    @CsvSource({"shop.example, shop.example", "10.0.0.9, 10.0.0.9", "fd00::7, fd00::7", "[fd00::7], fd00::7"})
    void registrationHostReplacesTheAddress(String setting, String host) {
        assertThat(create("registration.host=" + setting, "advertise.address=127.0.0.9")
                        .host())
                .isEqualTo(host);
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://shop.example", "shop.example:8443", "shop_1", "shop example"})
    void anInvalidHostIsRefused(String host) {
        assertThatExceptionOfType(InvalidGossipPropertyException.class)
                .isThrownBy(() -> create("registration.host=" + host))
                .withMessageStartingWith("gossip.discovery.registration.host is '");
    }

    @ParameterizedTest
    @ValueSource(strings = {"metadata.cors=*", "metadata.weight=10001"})
    void metadataThatHarmsSpringIsRefused(String setting) {
        assertThatExceptionOfType(InvalidGossipPropertyException.class)
                .isThrownBy(() -> create(setting))
                .withMessageStartingWith("gossip.discovery.metadata");
    }

    @Test
    void metadataIncludesRegionAndZone() {
        assertThat(create("region=north", "zone=n1", "metadata.weight=3").metadata())
                .isEqualTo(Map.of("region", "north", "zone", "n1", "weight", "3"));
    }

    @Test
    void theVersionIsThatOfTheApplication() {
        environment.setProperty("spring.application.version", "1.2.3");

        assertThat(create().version()).isEqualTo("1.2.3");
    }

    @Test
    void callersUseTlsIfTheWebServerDoes() {
        assertThat(create().secure()).isFalse();
        environment.setProperty("server.ssl.bundle", "web");
        assertThat(create().secure()).isTrue();
        assertThat(create("registration.scheme=http").secure()).isFalse();
        environment.setProperty("server.ssl.enabled", "false");
        assertThat(create().secure()).isFalse();
        assertThat(create("registration.scheme=https").secure()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop", "Shop-2", "a", "shop.example", "1shop", "shop.v1"})
    void aNameThatIsValidAsHostIsAccepted(String name) {
        environment.setProperty("spring.application.name", name);

        assertThat(create().service()).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"my_shop", "my shop", "-shop", "shop-", "a..b", "shop.1", "schön", "a/b"})
    void aNameThatIsInvalidAsHostIsRefused(String name) {
        environment.setProperty("spring.application.name", name);

        assertThatExceptionOfType(InvalidGossipPropertyException.class)
                .isThrownBy(this::create)
                .withMessageStartingWith("spring.application.name is '" + name + "'");
        assertThatExceptionOfType(InvalidGossipPropertyException.class)
                .isThrownBy(() -> create("service-name=" + name))
                .withMessageStartingWith("gossip.discovery.service-name is '" + name + "'");
    }

    @Test
    void tooLongMetadataIsRefused() {
        assertThatExceptionOfType(InvalidGossipPropertyException.class)
                .isThrownBy(() -> create("metadata.long=" + "x".repeat(20_000)))
                .withMessageStartingWith("gossip.discovery.metadata is invalid")
                .withMessageContaining("20000");
    }

    @Test
    void additionalServicesShareHostZoneAndVersion() {
        environment.setProperty("spring.application.version", "7");
        List<Instance> services = additionalServices(
                "zone=n1",
                "instance-id=shop-1",
                "services[0].name=shop-grpc",
                "services[0].port=9090",
                "services[0].scheme=grpc",
                "services[0].metadata.proto=v1",
                "services[1].name=Shop",
                "services[1].id=shop-1-admin",
                "services[1].port=9443",
                "services[1].scheme=https");

        assertThat(services).extracting(Instance::version).containsOnly("7");
        assertThat(services)
                .extracting(Instance::key)
                .extracting(Object::toString)
                .containsExactly("shop-grpc/shop-1", "shop/shop-1-admin");
        assertThat(services)
                .extracting(
                        instance -> new GossipServiceInstance(instance).getUri().toString())
                .containsExactly("grpc://127.0.0.1:9090", "https://127.0.0.1:9443");
        assertThat(services.get(0).metadata()).isEqualTo(Map.of("zone", "n1", "proto", "v1", "scheme", "grpc"));
    }

    @ParameterizedTest
    @CsvSource({
        "services[0].port=1, gossip.discovery.services[0].name is not set",
        "services[0].name=a_b, gossip.discovery.services[0].name is 'a_b'",
        "services[0].name=a, gossip.discovery.services[0].port is 0",
        "services[0].name=a;services[0].port=70000, gossip.discovery.services[0].port is 70000",
        "services[0].name=a;services[0].port=1;services[0].scheme=a b," + " gossip.discovery.services[0] is invalid",
        "services[0].name=Shop;services[0].port=1, gossip.discovery.services[0].id is 'Shop-",
        "services[0].name=a;services[0].port=1;services[1].name=A;services[1].port=2,"
                + " gossip.discovery.services[1].id is 'Shop-"
    })
    void anInvalidServiceIsRefused(String settings, String message) {
        assertThatExceptionOfType(InvalidGossipPropertyException.class)
                .isThrownBy(() -> additionalServices(settings.split(";")))
                .withMessageStartingWith(message);
    }

    private Instance create(String... settings) {
        GossipDiscoveryProperties properties = Settings.of(settings);
        BindConfig bind =
                ConfigMapping.toConfig(properties, new InetUtilsProperties()).bind();
        String host = bind.advertisedAddress().isEmpty() ? bind.address() : bind.advertisedAddress();
        return ApplicationInstance.create(
                ApplicationInstance.serviceName(properties, environment),
                properties,
                environment,
                Address.of(host, 1),
                WebServer.configured(environment, 0),
                OwnInstance.randomSuffix());
    }

    private List<Instance> additionalServices(String... settings) {
        return AdditionalServices.create(Settings.of(settings), create(settings)).stream()
                .map(GossipRegistration::instance)
                .toList();
    }
}
