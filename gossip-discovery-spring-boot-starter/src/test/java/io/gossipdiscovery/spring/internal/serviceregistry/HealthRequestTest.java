package io.gossipdiscovery.spring.internal.serviceregistry;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthRequestTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | ok | passes
            204 | '' | passes
            503 | {"groups":["liveness"], "status" : "OUT_OF_SERVICE"} | passes
            503 | {"components":{"readinessState":{"status":"OUT_OF_SERVICE"}},"status":"DOWN"} | answers 503
            503 | <html>OUT_OF_SERVICE</html> | answers 503
            503 | '' | answers 503
            401 | '' | answers 401
            302 | '' | answers 302
            """)
    void onlyASuccessOrActuatorsOutOfServicePasses(int status, String body, String expected) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                boolean isLogin = exchange.getRequestURI().getPath().equals("/login");
                exchange.getResponseHeaders().add("Location", "/login");
                exchange.sendResponseHeaders(isLogin ? 200 : status, body.isEmpty() ? -1 : body.length());
                exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        try {
            assertThat(HealthRequest.send(url(server.getAddress().getPort())).orElse("passes"))
                    .isEqualTo(expected);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aClosedPortIsNamed() throws IOException {
        try (Socket refusing = new Socket()) {
            refusing.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

            assertThat(HealthRequest.send(url(refusing.getLocalPort())))
                    .hasValueSatisfying(it -> assertThat(it).startsWith("fails with java.net."));
        }
    }

    private static URI url(int port) {
        return URI.create("http://127.0.0.1:" + port + "/health");
    }
}
