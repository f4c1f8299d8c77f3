// docs/guide/start.md shows this test, with its imports.
package io.gossipdiscovery.cart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.test.GossipTest;
import io.gossipdiscovery.test.GossipTestCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest(properties = "spring.application.name=cart")
@GossipTest
class StockClientTest {

    @Autowired
    StockClient stock;

    @Autowired
    GossipTestCluster cluster;

    @Test
    void callsTheStub() throws IOException {
        HttpServer stub = HttpServer.create(new InetSocketAddress("localhost", 0), 0);
        stub.createContext("/books", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("two books".getBytes(UTF_8));
            exchange.close();
        });
        stub.start();
        try {
            int port = stub.getAddress().getPort();
            cluster.register(0, Instance.of("stock", "stock-1", "localhost", port));
            cluster.awaitConverged();

            assertThat(stock.books()).isEqualTo("two books");
        } finally {
            stub.stop(0);
        }
    }
}
