package io.gossipdiscovery.spring.migration;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

import java.util.Map;

@ExtendWith(OutputCaptureExtension.class)
class LeftoverPropertiesLogTest {
    private final MockEnvironment environment =
            new MockEnvironment().withProperty("eureka.client.enabled", "false");

    @Test
    void propertiesAreNamedWithTheirReplacementsAndWithoutValues(CapturedOutput output) {
        environment.setProperty(
                "eureka.client.serviceUrl.defaultZone", "http://user:secret@registry/");
        environment.setProperty("eureka.instance.metadata-map.weight", "9");
        environment.setProperty("eureka.instance.metadata-map.zone", "a");
        environment.setProperty("eureka.instance.lease-renewal-interval-in-seconds", "5");
        environment.setProperty("spring.cloud.consul.discovery.tags[0]", "blue");
        environment
                .getPropertySources()
                .addLast(
                        new SystemEnvironmentPropertySource(
                                "systemEnvironment",
                                Map.of("SPRING_CLOUD_NACOS_DISCOVERY_SERVERADDR", "x")));

        check();

        assertThat(output)
                .contains(
                        "eureka.client.serviceurl.defaultzone -> gossip.discovery.seeds (host:port")
                .contains("eureka.instance.metadata-map.weight -> gossip.discovery.metadata.weight")
                .contains("eureka.instance.metadata-map.zone -> gossip.discovery.zone")
                .contains("You can remove them: eureka.instance.lease-renewal-interval-in-seconds")
                .contains("spring.cloud.consul.discovery.tags[0] -> gossip.discovery.metadata")
                .contains("spring.cloud.nacos.discovery.serveraddr -> gossip.discovery.seeds")
                .doesNotContain("secret");
    }

    @Test
    void whileTheClientIsUsedOnlyPropertiesWithoutTheirReplacementAreNamed(CapturedOutput output) {
        environment.setProperty("eureka.client.enabled", "true");
        environment.setProperty("eureka.instance.hostname", "shop");
        environment.setProperty("eureka.instance.appname", "shop");
        environment.setProperty("gossip.discovery.service-name", "shop");

        check();

        assertThat(output)
                .contains("must apply to it too: eureka.instance.hostname -> ")
                .doesNotContain("appname", "WARN");
    }

    @Test
    void propertiesThatKeepCallsAwayAreNeverCalledNeedless(CapturedOutput output) {
        environment.setProperty("eureka.client.enabled", "true");
        environment.setProperty("eureka.client.register-with-eureka", "false");
        environment.setProperty("spring.cloud.consul.discovery.default-query-tag", "live");

        check();

        assertThat(output)
                .contains(
                        "eureka.client.register-with-eureka -> gossip.discovery.registration.enabled")
                .contains("default-query-tag -> see the migration guide");
    }

    @Test
    void theSwitchAloneIsNoLeftover(CapturedOutput output) {
        check();

        assertThat(output).doesNotContain("eureka");
    }

    private void check() {
        LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());
        logging.setLogLevel(LeftoverPropertiesLog.class.getName(), LogLevel.INFO);
        try {
            ConfigurationPropertySources.attach(environment);
            new LeftoverPropertiesLog(environment).afterSingletonsInstantiated();
        } finally {
            logging.setLogLevel(LeftoverPropertiesLog.class.getName(), null);
        }
    }
}
