package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import static io.gossipdiscovery.applications.SmallApplication.smallCaller;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.loadbalancer.core.BlockingApiVersionServiceInstanceListSupplier;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.client.ApiVersionInserter;
import org.springframework.web.client.RestClient;

/** Callers that ask for a version of an API get an instance that serves it. */
@Tag("slow")
class ApiVersionTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String KEY = BlockingApiVersionServiceInstanceListSupplier.API_VERSION;
    private static final String HEADER = "X-API-Version";

    private final Applications applications = new Applications(Applications.LOAD_BALANCER);

    @AfterEach
    void close() {
        applications.close();
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aCallGoesToAnInstanceOfItsVersion(boolean reactive) {
        int one = start("1.0");
        int two = start("2.0");
        ConfigurableApplicationContext caller = applications.start(
                "caller",
                new Class<?>[] {Caller.class},
                "spring.cloud.loadbalancer.configurations=api-version",
                "spring.cloud.loadbalancer.api-version.header=" + HEADER,
                "spring.cloud.discovery.reactive.enabled=" + reactive);
        DiscoveryClient discovery = caller.getBean(DiscoveryClient.class);
        await().atMost(LIMIT).until(() -> discovery.getInstances("shop").size() == 2);
        await().atMost(LIMIT).until(() -> answers(caller, "1.0") && answers(caller, "2.0"));

        for (int i = 0; i < 10; i++) {
            assertThat(call(caller, "1.0")).isEqualTo(one);
            assertThat(call(caller, "2.0")).isEqualTo(two);
        }
        assertThatThrownBy(() -> call(caller, "3.0")).hasMessageContaining("shop");
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "false, true"})
    void theOnlyInstanceOfAVersionIsCalledAsSoonAsItAcceptsConnections(boolean reactive, boolean fallsBack)
            throws IOException {
        start("1.0");
        ConfigurableApplicationContext caller = applications.start(
                "caller",
                smallCaller(),
                "spring.cloud.loadbalancer.configurations=api-version",
                "spring.cloud.loadbalancer.api-version.header=" + HEADER,
                "spring.cloud.loadbalancer.api-version.fallback-to-available-instances=" + fallsBack,
                "spring.cloud.discovery.reactive.enabled=" + reactive);
        InetSocketAddress address;
        try (ServerSocket peer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket refusing = new Socket()) {
            // The port of a client is reserved and refuses connections. If the socket were only
            // bound,
            // macOS would let them time out.
            refusing.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            refusing.connect(peer.getLocalSocketAddress());
            address = (InetSocketAddress) refusing.getLocalSocketAddress();
            caller.getBean(GossipNode.class)
                    .discovery()
                    .register(Instance.of("shop", "two", "127.0.0.1", address.getPort())
                            .withMetadata(Map.of(KEY, "2.0")));
            await().atMost(LIMIT)
                    .until(() -> answers(caller, "1.0")
                            && caller.getBean(DiscoveryClient.class)
                                            .getInstances("shop")
                                            .size()
                                    == 2);
            for (int i = 0; i < 10; i++) {
                assertThatThrownBy(() -> call(caller, "2.0")).hasRootCauseInstanceOf(IOException.class);
            }
        }
        HttpServer two = HttpServer.create(address, 0);
        two.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 1);
            exchange.getResponseBody().write('2');
            exchange.close();
        });
        two.start();
        try {
            assertThat(call(caller, "2.0")).isEqualTo(2);
        } finally {
            two.stop(0);
        }
    }

    private int start(String version) {
        return Applications.port(
                applications.start("shop", smallCaller(), "gossip.discovery.metadata." + KEY + "=" + version));
    }

    private static boolean answers(ConfigurableApplicationContext caller, String version) {
        try {
            return call(caller, version) > 0;
        } catch (RuntimeException e) {
            return false; // not UP yet
        }
    }

    private static int call(ConfigurableApplicationContext caller, String version) {
        return Integer.parseInt(caller.getBean(RestClient.Builder.class)
                .apiVersionInserter(ApiVersionInserter.useHeader(HEADER))
                .build()
                .get()
                .uri("http://shop/port")
                .apiVersion(version)
                .retrieve()
                .body(String.class));
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Caller {
        @Bean
        @LoadBalanced
        RestClient.Builder restClientBuilder() {
            return RestClient.builder();
        }
    }
}
