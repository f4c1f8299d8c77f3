package io.gossipdiscovery.cli.internal.node;

import static io.gossipdiscovery.model.InstanceStatus.DOWN;
import static io.gossipdiscovery.model.InstanceStatus.DRAINING;
import static io.gossipdiscovery.model.InstanceStatus.STARTING;
import static io.gossipdiscovery.model.InstanceStatus.UP;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.shared.config.NodeConfig;
import io.gossipdiscovery.internal.shared.node.NodeAccess;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;

class ProgramRegistrationTest {
    /** Makes the server close the connection without an answer. */
    private static final int NO_ANSWER = 0;

    private final GossipDiscovery node = NodeAccess.start(NodeConfig.local());
    private HttpServer server;
    private Address address;
    private volatile int health = 200;

    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext(
                "/healthz",
                exchange -> {
                    try (exchange) {
                        if (health != NO_ANSWER) {
                            exchange.sendResponseHeaders(health, -1);
                        }
                    }
                });
        server.start();
        address = Address.of("127.0.0.1", server.getAddress().getPort());
    }

    @AfterEach
    void stop() {
        server.stop(0);
        node.close();
    }

    private ProgramRegistration register(HttpHealthCheck path) {
        return new ProgramRegistration(
                node, Instance.of("a", "a-1", address.host(), address.port()), address, path);
    }

    private InstanceStatus check(ProgramRegistration registration, int answer) {
        health = answer;
        registration.check();
        return node.registered().get(0).status();
    }

    @Test
    void theStatusFollowsThePort() {
        ProgramRegistration registration = register(null);
        assertThat(node.registered().get(0).status()).isEqualTo(STARTING);
        assertThat(check(registration, 503)).isEqualTo(UP);
        server.stop(0);
        assertThat(check(registration, 200)).isEqualTo(DOWN);
    }

    @Test
    void theStatusFollowsTheHealthPathUntilTheDrain() {
        ProgramRegistration registration =
                register(new HttpHealthCheck(address, false, "/healthz"));

        assertThat(check(registration, 503)).isEqualTo(STARTING);
        assertThat(check(registration, 204)).isEqualTo(UP);
        assertThat(check(registration, 302)).isEqualTo(DOWN);
        assertThat(check(registration, 200)).isEqualTo(UP);
        assertThat(check(registration, NO_ANSWER)).isEqualTo(UP);
        assertThat(check(registration, NO_ANSWER)).isEqualTo(UP);
        assertThat(check(registration, NO_ANSWER)).isEqualTo(DOWN);
        assertThat(check(registration, 200)).isEqualTo(UP);

        registration.drain(Duration.ZERO).join();
        assertThat(check(registration, 200)).isEqualTo(DRAINING);
    }
}
