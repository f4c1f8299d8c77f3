package io.gossipdiscovery.spring.internal.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.internal.node.CallingNode;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpEntity;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestTemplate;
import reactor.core.publisher.Mono;

/** With {@code HttpURLConnection}, Spring reports a failed POST as a success. The control is a GET. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("boot3")
@SuppressWarnings("removal") // Spring Framework 7.1 deprecates RestTemplate.
class CallReporterTest {
    private final Applications applications = new Applications("spring.cloud.loadbalancer.retry.enabled=false");
    private final ConfigurableApplicationContext shop =
            applications.start("shop", new Class<?>[] {Applications.WebApplication.class, Client.class});

    @AfterAll
    void close() {
        applications.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "POST"})
    void aBrokenConnectionIsNoTimeout(String method) throws IOException {
        Call.End end = fail(method, Duration.ofMinutes(1), exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.close();
        });

        assertThat(end.failure()).isEqualTo(ConnectionFailure.BROKEN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "POST"})
    void aTimeoutIsNoBrokenConnection(String method) throws IOException {
        Call.End end = fail(method, Duration.ofMillis(100), exchange -> {});

        assertThat(end.failure()).isNull();
        assertThat(end.reported()).isEqualTo(Outcome.TIMEOUT);
    }

    private Call.End fail(String method, Duration readTimeout, HttpHandler handler) throws IOException {
        List<Call.End> ends = shop.getBean(Client.class).ends;
        ends.clear();
        SimpleClientHttpRequestFactory library = new SimpleClientHttpRequestFactory();
        library.setReadTimeout(readTimeout);
        RestTemplate client = shop.getBean(RestTemplate.class);
        client.setRequestFactory(library);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", handler);
        server.start();
        try {
            int port = server.getAddress().getPort();
            shop.getBean(GossipNode.class).discovery().register(Instance.of("stock", "stock", "127.0.0.1", port));
            HttpEntity<String> body = method.equals("POST") ? new HttpEntity<>("order") : null;

            assertThatExceptionOfType(ResourceAccessException.class)
                    .isThrownBy(() -> client.exchange("http://stock/", HttpMethod.valueOf(method), body, String.class));
        } finally {
            server.stop(0);
        }
        assertThat(ends).hasSize(1);
        return ends.get(0);
    }

    @Configuration(proxyBeanMethods = false)
    static class Client {
        final List<Call.End> ends = new ArrayList<>();

        @Bean
        @LoadBalanced
        RestTemplate balanced() {
            return new RestTemplate();
        }

        @Bean
        CallReporter observer(CallingNode node) {
            var calls = new ServiceCalls<>("stock", CalledService::targetOf, any -> "", Rules.DEFAULT, () -> 0);
            return new CallReporter(
                    new CalledService(node, calls, (chain, request) -> Mono.empty(), new CalledService.Listener() {
                        @Override
                        public Call.Listener started(ServiceInstance instance, long nowNanos) {
                            return (end, any) -> ends.add(end);
                        }
                    }));
        }
    }
}
