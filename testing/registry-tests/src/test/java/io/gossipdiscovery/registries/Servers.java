package io.gossipdiscovery.registries;

import static io.gossipdiscovery.processes.Ports.freePort;
import static org.awaitility.Awaitility.await;

import com.netflix.eureka.registry.PeerAwareInstanceRegistry;
import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.processes.ChildProcess;
import io.gossipdiscovery.registries.clients.Programs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.netflix.eureka.server.EnableEurekaServer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.client.RestClient;

/**
 * A real Eureka server, a real Consul agent and a gossip seed, each started when first needed.
 * Knows the settings with which an application uses them.
 */
final class Servers implements AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(90);

    private static final List<String> DEFAULTS = List.of(
            "server.port=0",
            "gossip.discovery.enabled=false",
            "eureka.client.enabled=false",
            "spring.cloud.consul.enabled=false",
            "spring.cloud.consul.discovery.enabled=false",
            "spring.cloud.config.enabled=false",
            "spring.cloud.loadbalancer.retry.enabled=false",
            "spring.cloud.loadbalancer.cache.ttl=500ms",
            "management.endpoints.access.default=unrestricted",
            "management.endpoints.web.exposure.include=*",
            "management.health.config.enabled=false",
            "spring.aop.auto=false", // matching aspects slows down each start
            "spring.main.banner-mode=off",
            "logging.level.root=warn");

    private final String cluster = "test-" + UUID.randomUUID();
    private GossipDiscovery seed;
    private ConfigurableApplicationContext eureka;
    private ChildProcess consul;
    private int consulPort;

    /**
     * Returns the command line of an application.
     *
     * @param more settings of the form {@code name=value}, which override the others
     */
    String[] arguments(String name, Set<Registry> registries, String... more) {
        List<String> all = new ArrayList<>(DEFAULTS);
        all.add("spring.application.name=" + name);
        registries.forEach(registry -> all.addAll(settings(registry)));
        all.addAll(List.of(more));
        Map<String, String> arguments = new LinkedHashMap<>();
        all.forEach(pair -> arguments.put(pair.substring(0, pair.indexOf('=')), "--" + pair));
        return arguments.values().toArray(String[]::new);
    }

    /** The other registries get the host name, and gossip has the IP address. */
    private List<String> settings(Registry registry) {
        return switch (registry) {
            case GOSSIP ->
                List.of(
                        "gossip.discovery.enabled=true",
                        "gossip.discovery.cluster=" + cluster,
                        "gossip.discovery.seeds=" + seed().self().address(),
                        "gossip.discovery.bind.port=0",
                        "gossip.discovery.shutdown.drain=300ms");
            case EUREKA ->
                List.of(
                        "eureka.client.enabled=true",
                        "eureka.client.jersey.enabled=false", // the server brings Jersey
                        "eureka.client.service-url.defaultZone=" + eurekaUrl(),
                        "eureka.client.registry-fetch-interval-seconds=1",
                        "eureka.client.disable-delta=true",
                        "eureka.client.instance-info-replication-interval-seconds=1",
                        "eureka.client.initial-instance-info-replication-interval-seconds=0",
                        "eureka.client.should-unregister-on-shutdown=false", // waits 3 s
                        "eureka.instance.lease-renewal-interval-in-seconds=1",
                        "eureka.instance.instance-id=i" + UUID.randomUUID(),
                        "eureka.instance.hostname=localhost");
            case CONSUL ->
                List.of(
                        "spring.cloud.consul.enabled=true",
                        "spring.cloud.consul.discovery.enabled=true",
                        "spring.cloud.consul.host=127.0.0.1",
                        "spring.cloud.consul.port=" + consulPort(),
                        "spring.cloud.consul.discovery.instance-id=i" + UUID.randomUUID(),
                        "spring.cloud.consul.discovery.hostname=localhost",
                        "spring.cloud.consul.discovery.query-passing=true",
                        "spring.cloud.consul.discovery.register-health-check=false",
                        "spring.cloud.consul.discovery.catalog-services-watch.enabled=false");
        };
    }

    private GossipDiscovery seed() {
        if (seed == null) {
            seed = Node.start(NodeConfig.local().cluster(cluster));
        }
        return seed;
    }

    /** Does what a stopping client does by default, but without the client's wait of 3 s. */
    void removeFromEureka(String service, String id) {
        eureka.getBean(PeerAwareInstanceRegistry.class).cancel(service.toUpperCase(Locale.ROOT), id, false);
    }

    String eurekaUrl() {
        if (eureka == null) {
            eureka = new SpringApplicationBuilder(EurekaServer.class)
                    .registerShutdownHook(false)
                    .run(arguments(
                            "eureka-server",
                            Set.of(),
                            "eureka.client.enabled=true",
                            "eureka.client.register-with-eureka=false",
                            "eureka.client.fetch-registry=false",
                            // The default peer is at localhost: the server itself.
                            "eureka.instance.hostname=localhost",
                            "eureka.server.use-read-only-response-cache=false",
                            "eureka.server.response-cache-auto-expiration-in-seconds=1",
                            "eureka.server.wait-time-in-ms-when-sync-empty=0"));
        }
        return "http://127.0.0.1:" + Application.port(eureka) + "/eureka/";
    }

    /** Skips the test if the program {@code consul} is not on the PATH. */
    int consulPort() {
        if (consul == null) {
            consulPort = freePort();
            consul = Programs.start(
                    Path.of("."),
                    "consul",
                    "agent",
                    "-dev",
                    "-bind=127.0.0.1",
                    "-dns-port=-1",
                    "-grpc-port=-1",
                    "-serf-wan-port=-1",
                    "-http-port=" + consulPort,
                    "-server-port=" + freePort(),
                    "-serf-lan-port=" + freePort(),
                    "-hcl=disable_update_check=true");
            String nodes = "http://127.0.0.1:" + consulPort + "/v1/catalog/nodes";
            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .until(() -> RestClient.create()
                            .get()
                            .uri(nodes)
                            .retrieve()
                            .body(String.class)
                            .contains("Address"));
        }
        return consulPort;
    }

    @Override
    public void close() {
        if (eureka != null) {
            eureka.close();
        }
        if (consul != null) {
            consul.close();
        }
        if (seed != null) {
            seed.close();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableEurekaServer
    static class EurekaServer {}
}
