package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import static io.gossipdiscovery.applications.SmallApplication.smallCaller;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import java.net.URI;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;

/** The fallback while some applications have {@code gossip.discovery.enabled=false}. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
@Tag("boot3")
class SwitchedOffFallbackTest {

    private final Applications applications = new Applications(Applications.LOAD_BALANCER);
    private final Provider platform = new Provider("any", "platform", "other", "");

    @AfterEach
    void close() {
        applications.close();
        platform.close();
    }

    @Test
    void eachClientCallsTheFallbackAndNoNodeRuns(CapturedOutput output) {
        ConfigurableApplicationContext caller = start("http://127.0.0.1:" + platform.instance.port());

        for (Caller kind : Caller.values()) {
            assertThat(kind.in(caller).apply("http://orders/")).as("%s", kind).isEqualTo("platform");
        }
        assertThat(caller.getBeanNamesForType(NodeLifecycle.class)).isEmpty();
        assertThat(output).containsOnlyOnce("Gossip is switched off");
        assertThat(urlOf(caller, "https://orders/")).hasScheme("https");
        assertThat(caller.getBean(DiscoveryClient.class).getInstances("fixed"))
                .extracting(ServiceInstance::getPort)
                .containsExactly(1);
        assertThat(caller.getBean(DiscoveryClient.class).getInstances("evil.example.com"))
                .isEmpty();
    }

    @Test
    @Timeout(120)
    void readyApplicationsInWhichGossipIsSwitchedOffAreNotAwaited() {
        ConfigurableApplicationContext shop = applications.start(
                "shop",
                smallCaller(),
                "gossip.discovery.join.ready-seeds=127.0.0.1:1",
                "gossip.discovery.load-balancer.fallback=http://{service}");

        assertThat(shop.getBean(ApplicationAvailability.class).getReadinessState())
                .isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);
    }

    private static URI urlOf(ConfigurableApplicationContext caller, String url) {
        LoadBalancerClient balancer = caller.getBean(LoadBalancerClient.class);
        return balancer.reconstructURI(balancer.choose("orders"), URI.create(url));
    }

    private ConfigurableApplicationContext start(String fallback) {
        return applications.start(
                "caller",
                new Class<?>[] {Clients.class},
                "gossip.discovery.enabled=false",
                "gossip.discovery.load-balancer.fallback=" + fallback,
                "spring.cloud.discovery.client.simple.instances.fixed[0].uri=http://127.0.0.1:1");
    }
}
