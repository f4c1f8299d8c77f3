package io.gossipdiscovery.spring.internal.loadbalancer;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static io.gossipdiscovery.applications.SmallApplication.smallCaller;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.spring.node.GossipNode;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.mock.env.MockEnvironment;

@Tag("slow")
@Tag("boot3")
class LoadBalancerDefaultsTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final MockEnvironment environment = new MockEnvironment();

    @Test
    void theLoadBalancerPrefersTheTrimmedZoneThatInstancesAnnounce() {
        MockEnvironment typed = new MockEnvironment().withProperty(LoadBalancerDefaults.OWN_ZONE, "north \n");

        new LoadBalancerDefaults().postProcessEnvironment(typed, new SpringApplication());

        assertThat(typed.getProperty(LoadBalancerDefaults.CALLER_ZONE)).isEqualTo("north");
    }

    @ParameterizedTest
    @CsvSource({
        "a,,a,a",
        ",a,a,a",
        "a,b,a,b",
        ",,,",
        ",'a ',a,a",
        "'a ','a ','a ',a",
    })
    void aZoneThatIsNotSetGetsTheValueOfTheOther(String ours, String theirs, String zone, String preferred) {
        set(LoadBalancerDefaults.OWN_ZONE, ours);
        set(LoadBalancerDefaults.CALLER_ZONE, theirs);

        process();

        assertThat(environment.getProperty(LoadBalancerDefaults.OWN_ZONE)).isEqualTo(zone);
        assertThat(environment.getProperty(LoadBalancerDefaults.CALLER_ZONE)).isEqualTo(preferred);
    }

    @ParameterizedTest
    @CsvSource({",false", "true,true"})
    void theCacheIsOffUnlessTheApplicationSetsIt(String setting, boolean isEnabled) {
        set(LoadBalancerDefaults.CACHE, setting);

        process();

        assertThat(environment.getProperty(LoadBalancerDefaults.CACHE, Boolean.class))
                .isEqualTo(isEnabled);
    }

    @Test
    void ifDiscoveryIsOffNothingChanges() {
        environment.setProperty("gossip.discovery.enabled", "false");
        environment.setProperty(LoadBalancerDefaults.OWN_ZONE, "a");

        process();

        assertThat(environment.getProperty(LoadBalancerDefaults.CALLER_ZONE)).isNull();
        assertThat(environment.getProperty(LoadBalancerDefaults.CACHE)).isNull();
    }

    @Test
    void callersPreferTheInstancesOfTheirZone() {
        try (Applications applications = new Applications()) {
            applications.start("stock", small(), "gossip.discovery.zone=north");
            applications.start("stock", small(), "spring.cloud.loadbalancer.zone=south");
            ConfigurableApplicationContext caller = applications.start(
                    "shop",
                    smallCaller(),
                    "gossip.discovery.zone=south",
                    "spring.cloud.loadbalancer.configurations=zone-preference");
            await().atMost(LIMIT)
                    .until(() -> caller.getBean(GossipNode.class)
                                    .discovery()
                                    .select("stock")
                                    .entries()
                                    .size()
                            == 2);

            assertThat(caller.getBean(LoadBalancerZoneConfig.class).getZone()).isEqualTo("south");
            LoadBalancerClient client = caller.getBean(LoadBalancerClient.class);
            for (int i = 0; i < 10; i++) {
                ServiceInstance chosen = client.choose("stock");
                assertThat(chosen.getMetadata()).containsAllEntriesOf(Map.of("zone", "south"));
            }
        }
    }

    private void set(String name, String value) {
        if (value != null) {
            environment.setProperty(name, value);
        }
    }

    private void process() {
        new LoadBalancerDefaults().postProcessEnvironment(environment, new SpringApplication());
    }
}
