package io.gossipdiscovery.spring.autoconfigure;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static io.gossipdiscovery.applications.SmallApplication.smallWithEndpoints;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.applications.Applications;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.context.annotation.Bean;
import org.springframework.web.client.RestClient;

@Tag("slow")
class OwnEndpointTest {
    @AutoClose
    private final Applications applications = new Applications("management.endpoints.web.exposure.include=gossip");

    @ParameterizedTest
    @ValueSource(strings = {"member", "client"})
    void aBeanOfTheSameNameReplacesTheEndpoint(String mode) {
        applications.start("orders", small());
        int port = Applications.port(
                applications.start("shop", smallWithEndpoints(Beans.class), "gossip.discovery.mode=" + mode));

        assertThat(RestClient.create()
                        .get()
                        .uri("http://127.0.0.1:{port}/actuator/gossip", port)
                        .retrieve()
                        .body(String.class))
                .isEqualTo("our own");
    }

    static class Beans {
        @Bean("gossip.endpoint")
        OwnEndpoint endpoint() {
            return new OwnEndpoint();
        }
    }

    @Endpoint(id = "gossip")
    static class OwnEndpoint {
        @ReadOperation
        String read() {
            return "our own";
        }
    }
}
