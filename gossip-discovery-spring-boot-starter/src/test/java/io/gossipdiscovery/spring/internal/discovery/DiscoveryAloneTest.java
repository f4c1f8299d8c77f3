package io.gossipdiscovery.spring.internal.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.Applications;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import io.gossipdiscovery.spring.node.GossipNode;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

/** The default, in which Spring's own load balancer calls what our discovery client lists. */
@ExtendWith(OutputCaptureExtension.class)
class DiscoveryAloneTest {

    private final Applications applications = new Applications();

    @AfterEach
    void close() {
        applications.close();
    }

    @Test
    void theNextCallSeesAChangeAndSpringDoesNotWarnAboutItsCache(CapturedOutput log) {
        ConfigurableApplicationContext shop = applications.start("shop");
        GossipDiscovery node = shop.getBean(GossipNode.class).discovery();

        for (int port = 1; port <= 5; port++) {
            node.register(Instance.of("stock", "stock-1", "127.0.0.1", port));
            assertThat(Stream.generate(() -> shop.getBean(LoadBalancerClient.class)
                                    .choose("stock")
                                    .getPort())
                            .limit(100))
                    .containsOnly(port);
        }
        assertThat(log.getAll().lines()).noneMatch(it -> it.matches("(?i).*WARN.*cache.*"));
    }

    @Test
    void onlyASuccessfulCallIsASignOfLife() {
        ConfigurableApplicationContext shop = applications.start("shop");
        CalledService called = shop.getBean(LoadBalancerClientFactory.class).getInstance("shop", CalledService.class);
        Target address = new Target("127.0.0.1", Applications.port(shop));
        long start = System.nanoTime();

        assertThatException()
                .isThrownBy(() -> shop.getBean(RestClient.Builder.class)
                        .build()
                        .get()
                        .uri("http://shop/missing")
                        .retrieve()
                        .toBodilessEntity());
        assertThat(called.isActive(start)).isTrue();
        assertThat(called.hasSucceededSince(address, start)).isFalse();

        Applications.call(shop, "shop");
        assertThat(called.hasSucceededSince(address, start)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"fallback, http://{service}", "ejection-time, 1m", "choice, round-robin"})
    @Tag("slow")
    void aSettingThatNeedsTheLoadBalancerStopsTheStart(String name, String value) {
        String property = "gossip.discovery.load-balancer." + name;

        assertThatThrownBy(() -> applications.start("shop", property + "=" + value))
                .rootCause()
                .isInstanceOf(InvalidGossipPropertyException.class)
                .hasMessageContaining(property);
    }
}
