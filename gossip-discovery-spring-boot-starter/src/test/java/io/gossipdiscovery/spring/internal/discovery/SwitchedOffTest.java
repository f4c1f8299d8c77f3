package io.gossipdiscovery.spring.internal.discovery;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static io.gossipdiscovery.applications.SmallApplication.smallCaller;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.spring.serviceregistry.GossipRegistration;
import io.gossipdiscovery.spring.serviceregistry.GossipServiceRegistry;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/** An application with {@code gossip.discovery.enabled=false}. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
@Tag("boot3")
class SwitchedOffTest {

    private final Applications applications = new Applications();

    @AfterEach
    void close() {
        applications.close();
    }

    @Test
    void theFallbackIsCalledWithoutTheModuleForCallsAndNoNodeRuns(CapturedOutput output) {
        int platform = Applications.port(applications.start("platform", small()));
        ConfigurableApplicationContext caller = start("http://127.0.0.1:" + platform);

        assertThat(Applications.call(caller, "orders")).isEqualTo(platform);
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
    void theBeansThatAnApplicationInjectsExistButNothingOfTheNodeDoes() {

        String group = "management.endpoint.health.group.readiness.include=readinessState,gossip";
        String probes = "management.endpoint.health.probes.enabled=true";
        var on = applications.start("orders", group, probes);
        var off = applications.start(
                "orders",
                group,
                probes,
                "gossip.discovery.enabled=false",
                "gossip.discovery.load-balancer.fallback=http://{service}",
                "spring.cloud.service-registry.auto-registration.fail-fast=true",
                "gossip.discovery.advertise.address=0.0.0.0",
                "gossip.discovery.registration.host=${MISSING}",
                "gossip.discovery.bind.port=${MISSING}",
                "gossip.discovery.security.key-file=missing.key");

        Set<Class<?>> injectable = new HashSet<>();
        for (String name : on.getBeanDefinitionNames()) {
            Class<?> type = on.getType(name);
            if (type != null && type.getName().startsWith("io.gossipdiscovery.")) {
                injectable.add(type);
                for (Class<?> it : ClassUtils.getAllInterfacesForClassAsSet(type)) {
                    injectable.add(it);
                    injectable.addAll(List.of(it.getInterfaces()));
                }
            }
        }
        injectable.removeIf(
                it -> !it.getName()
                        .matches(
                                "io.gossipdiscovery.spring.(discovery|events|node|registration)\\..*|.*\\.(Registration|ServiceRegistry)"));
        assertThat(injectable)
                .hasSizeGreaterThanOrEqualTo(6)
                .allSatisfy(it ->
                        assertThat(off.getBeanNamesForType(it)).as("%s", it).isNotEmpty());
        assertThat(off.getBean(GossipNode.class).running()).isEmpty();
        GossipDiscovery alone = off.getBean(GossipNode.class).discovery();

        assertThat(alone.members()).hasSize(1);
        GossipRegistration registration = off.getBean(GossipRegistration.class);
        assertThat(registration.getServiceId()).isEqualTo("orders");
        off.getBean(GossipServiceRegistry.class).setStatus(registration, "OUT_OF_SERVICE");
    }

    @Test
    void anHttpsFallbackAddsTls() {
        assertThat(urlOf(start("https://{service}.dev.example.com"), "http://orders/latest"))
                .hasToString("https://orders.dev.example.com:443/latest");
    }

    @Test
    void withoutAFallbackTheStarterAddsNoClient(CapturedOutput output) {
        ConfigurableApplicationContext caller = start("");

        assertThat(caller.getBeanNamesForType(DiscoveryClient.class)).noneMatch(it -> it.startsWith("gossip"));
        assertThat(caller.getBean(LoadBalancerClient.class).choose("orders")).isNull();
        assertThat(output).doesNotContain("Gossip is switched off");
    }

    @Test
    void aMalformedFallbackStopsTheStart() {
        assertThatThrownBy(() -> start("orders"))
                .hasStackTraceContaining("gossip.discovery.load-balancer.fallback is not an http");
    }

    private static URI urlOf(ConfigurableApplicationContext caller, String url) {
        LoadBalancerClient balancer = caller.getBean(LoadBalancerClient.class);
        return balancer.reconstructURI(balancer.choose("orders"), URI.create(url));
    }

    private ConfigurableApplicationContext start(String fallback) {
        return applications.start(
                "caller",
                smallCaller(),
                "gossip.discovery.load-balancer.enabled=true",
                "gossip.discovery.enabled=false",
                "gossip.discovery.load-balancer.fallback=" + fallback,
                "spring.cloud.discovery.client.simple.instances.fixed[0].uri=http://127.0.0.1:1");
    }
}
