package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import com.sun.net.httpserver.HttpServer;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.internal.node.ConfigMapping;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.cloud.commons.util.InetUtilsProperties;

/** A web server that answers with the id of its instance, and the node that registers it. */
final class Provider implements AutoCloseable {
    final Instance instance;
    final NodeLifecycle node;

    /** If true, each request is counted and redirected to a port that refuses. */
    volatile boolean redirects;

    final AtomicInteger redirected = new AtomicInteger();
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();

    Provider(String service, String id, String cluster, String seeds) {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", exchange -> {
            if (redirects) {
                redirected.incrementAndGet();
                exchange.getResponseHeaders().add("Location", "http://127.0.0.1:1/");
                exchange.sendResponseHeaders(302, -1);
                exchange.close();
                return;
            }
            int status = exchange.getRequestURI().getPath().endsWith("/error") ? 503 : 200;
            byte[] answer = id.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.setExecutor(threads);
        server.start();
        instance = Instance.of(service, id, "127.0.0.1", server.getAddress().getPort())
                .withMetadata(Map.of("API_VERSION", "1.0"));
        node = new NodeLifecycle(config(seeds, cluster), Duration.ofSeconds(1), Duration.ZERO, Node::start);
        node.start();
        node.discovery().register(instance);
    }

    /** Stops the web server only. The node keeps running. */
    void stopServing() {
        server.stop(0);
        threads.shutdownNow();
    }

    /** Stops the web server and the node, which does not tell the others. */
    void kill() {
        stopServing();
        node.close();
    }

    @Override
    public void close() {
        kill();
    }

    /** Returns the configuration that the starter would give a node on loopback. */
    static NodeConfig config(String seeds, String cluster) {
        var source = new MapConfigurationPropertySource(
                Map.of("it.bind.port", "0", "it.seeds", seeds, "it.cluster", cluster));
        return ConfigMapping.toConfig(
                new Binder(source).bindOrCreate("it", GossipDiscoveryProperties.class), new InetUtilsProperties());
    }
}
