package io.gossipdiscovery.registries;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;

@Tag("release")
@Tag("registry")
class FromConsulIT extends Rollouts {
    FromConsulIT() {
        super(Registry.CONSUL);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void callsCostConsulNoMoreRequestsAndGoOnWithoutIt(boolean isReactive) throws IOException {
        int port = Application.port(instance(both));
        AtomicInteger requests = new AtomicInteger();
        HttpServer proxy = countingProxy(requests);
        try {
            for (Set<Registry> registries : List.of(old, both)) {
                ConfigurableApplicationContext caller = callerBehind(proxy, registries, "1h", isReactive);
                requests.set(0);

                assertThat(calls(caller)).containsOnly(port);
                assertThat(requests).as("%s", registries).hasValue(1);
            }
            // The reactive client would hide the failure behind an empty list.
            ConfigurableApplicationContext caller = callerBehind(proxy, both, "1ms", false);
            assertThat(calls(caller)).containsOnly(port);
            proxy.stop(0);

            assertThat(calls(caller)).containsOnly(port);
        } finally {
            proxy.stop(0);
        }
    }

    private ConfigurableApplicationContext callerBehind(
            HttpServer proxy, Set<Registry> registries, String ttl, boolean isReactive) {
        return caller(
                registries,
                "spring.cloud.consul.port=" + proxy.getAddress().getPort(),
                "spring.cloud.consul.discovery.register=false",
                "spring.cloud.discovery.reactive.enabled=" + isReactive,
                "spring.cloud.loadbalancer.cache.ttl=" + ttl);
    }

    /** Passes GET requests on to Consul. */
    private HttpServer countingProxy(AtomicInteger requests) throws IOException {
        String consul = "http://127.0.0.1:" + servers.consulPort();
        HttpServer proxy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        proxy.createContext("/", exchange -> {
            requests.incrementAndGet();
            try (exchange;
                    var answer = URI.create(consul + exchange.getRequestURI())
                            .toURL()
                            .openStream()) {
                exchange.getResponseHeaders().add("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, 0);
                answer.transferTo(exchange.getResponseBody());
            }
        });
        proxy.start();
        return proxy;
    }
}
