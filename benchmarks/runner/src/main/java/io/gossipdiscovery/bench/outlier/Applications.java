package io.gossipdiscovery.bench.outlier;

import static io.gossipdiscovery.processes.Ports.freePort;

import io.gossipdiscovery.bench.calls.AppProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Three providers, each in its own JVM, and one JVM with all callers. */
public final class Applications implements AutoCloseable {
    static final int PROVIDERS = 3;

    private static final List<String> PROVIDER = List.of(
            "bench.role=provider",
            "spring.application.name=provider",
            // Only the pools of workers limit the calls, so one fault cannot reach others.
            "server.tomcat.threads.max=4000",
            "server.tomcat.accept-count=1000",
            "server.tomcat.max-keep-alive-requests=-1");

    private static final List<String> CALLERS = List.of(
            "bench.role=callers",
            "gossip.discovery.registration.enabled=false",
            "gossip.discovery.join.required=true",
            "spring.cloud.loadbalancer.retry.enabled=false",
            // It needs less CPU than the JDK's HttpClient.
            "spring.http.clients.imperative.factory=simple",
            "spring.http.clients.connect-timeout=1s");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String cluster = "bench-" + UUID.randomUUID();
    private final String seedPort = Integer.toString(freePort());
    private final List<AppProcess> providers = new ArrayList<>();
    private final AppProcess callers;

    /** The callers run from the given jar, and all of them have the given properties. */
    public Applications(String jar, List<String> properties) {
        for (int i = 0; i < PROVIDERS; i++) {
            providers.add(start("provider", "gossip", i == 0 ? seedPort : "0", PROVIDER));
        }
        callers = start(
                "callers",
                jar,
                "0",
                Stream.concat(CALLERS.stream(), properties.stream()).toList());
    }

    private AppProcess start(String name, String jar, String gossipPort, List<String> more) {
        List<String> properties = new ArrayList<>(more);
        properties.add("gossip.discovery.cluster=" + cluster);
        properties.add("gossip.discovery.bind.port=" + gossipPort);
        properties.add("gossip.discovery.seeds=127.0.0.1:" + seedPort);
        properties.add("gossip.discovery.preset=lan");
        properties.add("management.observations.enable.all=false");
        return AppProcess.start(
                name,
                List.of(
                        "-Xmx1g",
                        // The second compiler would take the CPU from the calls for minutes.
                        "-XX:TieredStopAtLevel=1",
                        "-Dhttp.maxConnections=200",
                        "-jar",
                        AppProcess.jar(jar).toString()),
                properties);
    }

    /** Returns the ports of the providers. The first one is the one that becomes faulty. */
    public List<String> ports() {
        return providers.stream().map(AppProcess::port).toList();
    }

    public void offer(String port, String service, String host) {
        send("PUT", port, "/services/" + service + "?host=" + host);
    }

    /** Starts a caller. A reactive one uses {@code WebClient}, and any other {@code RestClient}. */
    public void startCaller(String name, boolean isReactive, List<String> services, List<String> properties) {
        String query = "?reactive=" + isReactive + "&services=" + String.join(",", services);
        request("PUT", callers.port(), "/callers/" + name + query, String.join("\n", properties))
                .join();
    }

    /** Returns the instances of these services that a caller names. See {@code Callers.named} of the application. */
    public List<String> named(String caller, List<String> services) {
        String path = "/callers/" + caller + "/named?services=" + String.join(",", services);
        return request("GET", callers.port(), path, "").join().lines().toList();
    }

    /** Makes the calls of a plan. See {@code Callers.play} of the application. */
    public CompletableFuture<String> play(long startNanos, String plan) {
        return request("POST", callers.port(), "/calls?start=" + startNanos, plan);
    }

    public void send(String method, String port, String path) {
        request(method, port, path, "").join();
    }

    private CompletableFuture<String> request(String method, String port, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Content-Type", "text/plain")
                .method(method, BodyPublishers.ofString(body))
                .build();
        return http.sendAsync(request, BodyHandlers.ofString()).thenApply(response -> {
            if (response.statusCode() != 200) {
                throw new IllegalStateException(response + ": " + response.body());
            }
            return response.body();
        });
    }

    @Override
    public void close() {
        callers.close();
        providers.forEach(AppProcess::close);
    }
}
