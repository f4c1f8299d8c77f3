package io.gossipdiscovery.bench.calls;

import io.gossipdiscovery.processes.ChildProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The discovery systems that we compare, in the order of the table. */
enum Discovery {
    EUREKA("Eureka"),
    EUREKA_TUNED("Eureka, tuned"),
    ZOOKEEPER("ZooKeeper"),
    CONSUL("Consul"),
    CONSUL_TUNED("Consul, tuned"),
    GOSSIP("gossip-discovery");

    private static final String NO_CACHE = "spring.cloud.loadbalancer.cache.enabled=false";

    private static final List<String> EUREKA_SERVER = List.of(
            "eureka.client.enabled=true",
            "eureka.client.register-with-eureka=false",
            "eureka.client.fetch-registry=false",
            // The default peer is at localhost: the server itself.
            "eureka.instance.hostname=localhost");

    final String title;

    Discovery(String title) {
        this.title = title;
    }

    /**
     * Returns a function that starts the single server and waits until it is ready, or empty if there is no server.
     * Each start uses the same port and the same data.
     */
    Optional<Supplier<ChildProcess>> server(int port) {
        return switch (this) {
            case GOSSIP -> Optional.empty();
            case EUREKA -> javaServer("eureka-server", port, EUREKA_SERVER);
            case EUREKA_TUNED ->
                javaServer(
                        "eureka-server",
                        port,
                        with(
                                EUREKA_SERVER,
                                "eureka.server.enable-self-preservation=false",
                                "eureka.server.use-read-only-response-cache=false",
                                "eureka.server.eviction-interval-timer-in-ms=1000"));
            case ZOOKEEPER -> javaServer("zookeeper-server", port, List.of("bench.data=" + newDataDirectory()));
            case CONSUL, CONSUL_TUNED -> Optional.of(ConsulAgent.at(port, newDataDirectory()));
        };
    }

    private static Optional<Supplier<ChildProcess>> javaServer(String jar, int port, List<String> properties) {
        return Optional.of(() -> AppProcess.startAndAwait(jar, port, properties).process());
    }

    static Path newDataDirectory() {
        return Path.of(
                System.getProperty("bench.directory"),
                "runner/target/data",
                UUID.randomUUID().toString());
    }

    /** Returns the properties that a client cannot work without, and those of the tuning. All others have defaults. */
    List<String> clientProperties(int serverPort) {
        return switch (this) {
            case GOSSIP ->
                List.of(
                        "gossip.discovery.cluster=bench-" + UUID.randomUUID(),
                        // These are the timing and the encryption of production. On loopback, a node would probe twice
                        // as often.
                        "gossip.discovery.preset=lan",
                        "gossip.discovery.security.key=AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=");
            case EUREKA ->
                List.of(
                        "eureka.client.enabled=true",
                        // Jersey is in the jar only for the server.
                        "eureka.client.jersey.enabled=false",
                        "eureka.client.service-url.defaultZone=http://127.0.0.1:" + serverPort + "/eureka/",
                        "eureka.instance.hostname=127.0.0.1");
            case EUREKA_TUNED ->
                with(
                        EUREKA.clientProperties(serverPort),
                        NO_CACHE,
                        "eureka.client.registry-fetch-interval-seconds=1",
                        "eureka.instance.lease-renewal-interval-in-seconds=1",
                        "eureka.instance.lease-expiration-duration-in-seconds=3");
            case ZOOKEEPER ->
                List.of(
                        "spring.cloud.zookeeper.enabled=true",
                        "spring.cloud.zookeeper.connect-string=127.0.0.1:" + serverPort,
                        "spring.cloud.zookeeper.discovery.instance-host=127.0.0.1");
            case CONSUL ->
                List.of(
                        "spring.cloud.consul.enabled=true",
                        "spring.cloud.consul.port=" + serverPort,
                        "spring.cloud.consul.discovery.hostname=127.0.0.1");
            case CONSUL_TUNED ->
                with(
                        CONSUL.clientProperties(serverPort),
                        NO_CACHE,
                        "spring.cloud.consul.discovery.health-check-interval=1s",
                        "spring.cloud.consul.discovery.health-check-timeout=200ms",
                        "spring.cloud.consul.discovery.query-passing=true");
        };
    }

    static List<String> with(List<String> properties, String... more) {
        return Stream.concat(properties.stream(), Stream.of(more)).toList();
    }

    /** Returns the name of the application's jar. */
    String jar() {
        return this == GOSSIP ? "gossip" : "clients";
    }
}
