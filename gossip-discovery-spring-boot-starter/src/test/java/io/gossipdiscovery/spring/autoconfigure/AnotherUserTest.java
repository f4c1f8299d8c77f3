package io.gossipdiscovery.spring.autoconfigure;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static io.gossipdiscovery.applications.SmallApplication.smallCaller;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;

@Tag("slow")
class AnotherUserTest {
    @AutoClose
    private final Applications applications = new Applications();

    /** The first application is the seed of the others. */
    @ParameterizedTest
    @CsvSource({
        "member, security.key=AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=",
        "member, security.mode=none",
        "client, security.key=AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=",
        "client, security.mode=none"
    })
    void anotherUsersInstanceHoldsUpNoStartAndGetsNoCall(String mode, String strangersSecurity) {
        ConfigurableApplicationContext stranger =
                applications.start("orders", small(), "gossip.discovery." + strangersSecurity);
        ConfigurableApplicationContext own =
                applications.start("orders", small(), "gossip.discovery.join.start-alone=true");

        ConfigurableApplicationContext shop = applications.start(
                "shop",
                smallCaller(),
                "gossip.discovery.mode=" + mode,
                "gossip.discovery.seeds=" + address(stranger) + "," + address(own));

        await().atMost(Duration.ofMinutes(1))
                .until(() -> !shop.getBean(DiscoveryClient.class)
                        .getInstances("orders")
                        .isEmpty());
        assertThat(Stream.generate(() -> Applications.call(shop, "orders")).limit(4))
                .containsOnly(Applications.port(own));
    }

    private static String address(ConfigurableApplicationContext member) {
        return member.getBean(NodeLifecycle.class).address().toString();
    }
}
