package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Callers.SERVICE;

import com.sun.net.httpserver.HttpServer;
import io.gossipdiscovery.GossipConfig;
import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.model.Instance;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** An instance in a process of its own. It prints the method and the body of each request. */
final class StoreProcess {
    private static final int ANSWER_MILLIS = 80;

    private StoreProcess() {}

    /** Takes the address to listen on and a seed, and runs until its input ends. */
    public static void main(String[] arguments) throws IOException {
        // The server must not close idle connections, because a call would fail if it reused one at that moment.
        System.setProperty("sun.net.httpserver.idleInterval", "3600");
        System.setProperty("sun.net.httpserver.maxIdleConnections", "10000");
        String host = arguments[0];
        var answers = Executors.newSingleThreadScheduledExecutor();
        HttpServer server = HttpServer.create(new InetSocketAddress(host, 0), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            System.out.println(exchange.getRequestMethod() + " " + body);
            answers.schedule(
                    () -> {
                        exchange.sendResponseHeaders(200, -1);
                        exchange.close();
                        return null;
                    },
                    ANSWER_MILLIS,
                    TimeUnit.MILLISECONDS);
        });
        server.start();
        GossipDiscovery.start(
                        GossipConfig.builder().bind(host, 0).seeds(arguments[1]).build())
                .register(Instance.of(SERVICE, host, host, server.getAddress().getPort()));
        System.in.readAllBytes();
        Runtime.getRuntime().halt(0);
    }
}
