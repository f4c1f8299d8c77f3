package io.gossipdiscovery.spring.internal.properties;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.applications.Applications;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

@ExtendWith(OutputCaptureExtension.class)
class LeftoverPropertiesTest {

    private final MockEnvironment environment = new MockEnvironment();

    @ParameterizedTest
    @CsvSource(textBlock = """
            eureka.instance.hostname, registration.host, registration.host
            eureka.instance.nonSecurePort, registration.port, registration.port
            eureka.instance.secure-port-enabled, registration.scheme, registration.scheme
            eureka.instance.metadata-map.zone, zone, zone
            eureka.instance.metadata-map.zone, zone, metadata.zone
            eureka.instance.metadataMap.API_VERSION, metadata.* (with the same keys), metadata.API_VERSION
            eureka.instance.metadata-map[management.context-path], metadata.* (with the same keys), metadata[management.context-path]
            spring.cloud.consul.discovery.hostname, registration.host, registration.host
            spring.cloud.consul.discovery.healthCheckPath, registration.health-check-path, registration.health-check-path
            spring.cloud.consul.discovery.health-check-url, registration.health-check-path, registration.health-check-path
            spring.cloud.consul.discovery.instance-zone, zone, zone
            spring.cloud.consul.discovery.metadata.gRPC_port, metadata.* (with the same keys), metadata.gRPC_port
            spring.cloud.zookeeper.discovery.instanceHost, registration.host, registration.host
            spring.cloud.zookeeper.discovery.instance-port, registration.port, registration.port
            spring.cloud.zookeeper.discovery.metadata.team, metadata.* (with the same keys), metadata.team
            spring.cloud.nacos.discovery.ip, registration.host, registration.host
            spring.cloud.nacos.discovery.secure, registration.scheme, registration.scheme
            """)
    void aLeftoverIsNamedUntilItsReplacementIsSet(String old, String advice, String replacement) {
        environment.setProperty(old, "true");
        assertThat(LeftoverProperties.find(environment, false))
                .singleElement()
                .asString()
                .endsWith(" -> " + advice);

        environment.setProperty("gossip.discovery." + replacement, "true");
        assertThat(LeftoverProperties.find(environment, false)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "spring.cloud.nacos.discovery.namespace, dev, shop-dev",
        "spring.cloud.nacos.discovery.group, DEV, dev",
        "spring.cloud.consul.discovery.default-query-tag, dev, dev",
        "spring.cloud.zookeeper.discovery.root, /services/dev, dev"
    })
    void aPropertyThatKeptInstancesApartIsNamedAlthoughAClusterIsSet(String old, String value, String apart) {
        environment.setProperty("gossip.discovery.cluster", "shop");
        environment.setProperty(old, value);
        assertThat(LeftoverProperties.find(environment, false))
                .singleElement()
                .asString()
                .startsWith(old + " -> cluster");

        environment.setProperty("gossip.discovery.cluster", apart);
        assertThat(LeftoverProperties.find(environment, false)).isEmpty();
    }

    @Test
    void propertiesThatDidNotChangeTheRegistrationAreNotNamed() {
        TestPropertyValues.of(
                        "spring.cloud.nacos.discovery.namespace=public",
                        "spring.cloud.nacos.discovery.group=DEFAULT_GROUP",
                        "eureka.client.service-url.defaultZone=http://registry/",
                        "eureka.instance.lease-renewal-interval-in-seconds=5",
                        "eureka.instance.prefer-ip-address=true",
                        "eureka.instance.hostname=unused",
                        "spring.application.name=shop",
                        "eureka.instance.virtual-host-name=${spring.application.name}",
                        "spring.cloud.consul.discovery.scheme=http",
                        "eureka.instance.secure-port-enabled=false",
                        "eureka.instance.secure-port=8443",
                        "eureka.instance.metadata-map.gossip-id=generated")
                .applyTo(environment);

        assertThat(LeftoverProperties.find(environment, false)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"eureka.instance.hostname, localhost", "spring.cloud.consul.discovery.hostname, 127.0.0.1"})
    void aLoopbackHostIsNotNamedBecauseItsReplacementWouldStopTheStartOnSeveralMachines(String old, String host) {
        environment.setProperty(old, host);

        assertThat(LeftoverProperties.find(environment, false)).isEmpty();
    }

    @Test
    void eurekasAppnameIsNamedOnlyIfItHasBecomeTheServiceName() {
        TestPropertyValues.of("spring.application.name=orders", "eureka.instance.appname=order-service")
                .applyTo(environment);
        assertThat(LeftoverProperties.find(environment, false)).isEmpty();

        environment.setProperty("gossip.discovery.service-name", "order-service");
        assertThat(LeftoverProperties.find(environment, false))
                .singleElement()
                .asString()
                .startsWith("eureka.instance.appname -> nothing");

        environment.setProperty("eureka.instance.virtual-host-name", "order-service");
        assertThat(LeftoverProperties.find(environment, false)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"eureka.instance.non-secure-port", "spring.cloud.consul.discovery.port"})
    void aSecondPortOfAServerWithTlsIsNamedUntilItHasAScheme(String old) {
        TestPropertyValues.of("server.port=8443", old + "=8080", "gossip.discovery.registration.port=8080")
                .applyTo(environment);
        assertThat(LeftoverProperties.find(environment, false)).isEmpty();
        assertThat(LeftoverProperties.find(environment, true))
                .singleElement()
                .asString()
                .startsWith(old + " -> registration.scheme");

        environment.setProperty("gossip.discovery.registration.scheme", "https");
        assertThat(LeftoverProperties.find(environment, true)).isEmpty();
    }

    @Test
    void environmentVariablesCount() {
        environment
                .getPropertySources()
                .addLast(new SystemEnvironmentPropertySource(
                        "systemEnvironment",
                        Map.of("EUREKA_INSTANCE_HOSTNAME", "a", "EUREKA_INSTANCE_METADATAMAP_TRACK", "b")));

        assertThat(LeftoverProperties.find(environment, false)).hasSize(2);
    }

    @Test
    void anApplicationLogsOneLineWithoutValues(CapturedOutput output) {
        try (Applications applications = new Applications()) {
            applications.start(
                    "shop",
                    "eureka.instance.hostname=secret.example.com",
                    "eureka.instance.metadata-map.password=secret");
        }

        assertThat(output.getAll().lines().filter(it -> it.contains("another registry")))
                .singleElement()
                .asString()
                .contains("WARN", "eureka.instance.hostname -> registration.host", "metadata-map.*")
                .doesNotContain("secret");
    }
}
