package io.gossipdiscovery.bench.calls;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The discovery systems that we compare. */
public enum Discovery {
    GOSSIP,
    EUREKA,
    ZOOKEEPER,
    CONSUL;

    /** A running registry. */
    record Server(String port, Runnable stop) {
        static Server start(String jar, List<String> properties) {
            AppProcess app = AppProcess.start(jar, properties);
            return new Server(app.port(), app.process()::end);
        }
    }

    /** Whether this machine has the server. Maven builds all except that of Consul. */
    public boolean isInstalled() {
        return this != CONSUL || ConsulAgent.isInstalled();
    }

    /** Starts the server that the clients need, if any. */
    Optional<Server> startServer() {
        return switch (this) {
            case GOSSIP -> Optional.empty();
            case EUREKA ->
                Optional.of(Server.start(
                        "eureka-server",
                        List.of(
                                "eureka.client.enabled=true",
                                "eureka.client.register-with-eureka=false",
                                "eureka.client.fetch-registry=false",
                                // The default peer is at localhost: the server itself.
                                "eureka.instance.hostname=localhost")));
            case ZOOKEEPER -> Optional.of(Server.start("zookeeper-server", List.of()));
            case CONSUL -> Optional.of(ConsulAgent.start());
        };
    }

    /** Returns the properties that a client cannot work without. All others have defaults. */
    List<String> clientProperties(String serverPort) {
        return switch (this) {
            case GOSSIP -> List.of("gossip.discovery.cluster=bench-" + UUID.randomUUID());
            case EUREKA ->
                List.of(
                        "eureka.client.enabled=true",
                        // Jersey is in the jar only for the server.
                        "eureka.client.jersey.enabled=false",
                        "eureka.client.service-url.defaultZone=http://127.0.0.1:" + serverPort + "/eureka/",
                        // The default contains server.port, which is 0 for all instances.
                        "eureka.instance.instance-id=${spring.application.name}:${random.uuid}");
            case ZOOKEEPER ->
                List.of(
                        "spring.cloud.zookeeper.enabled=true",
                        "spring.cloud.zookeeper.connect-string=127.0.0.1:" + serverPort);
            case CONSUL ->
                List.of(
                        "spring.cloud.consul.enabled=true",
                        "spring.cloud.consul.port=" + serverPort,
                        "spring.cloud.consul.discovery.hostname=127.0.0.1",
                        "spring.cloud.consul.discovery.instance-id=app-${random.uuid}",
                        // Otherwise, callers also get instances whose health check fails.
                        "spring.cloud.consul.discovery.query-passing=true");
        };
    }

    /** Returns the name of the application's jar. */
    String jar() {
        return this == GOSSIP ? "gossip" : "clients";
    }
}
