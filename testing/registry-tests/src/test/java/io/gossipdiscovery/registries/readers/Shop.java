package io.gossipdiscovery.registries.readers;

import static io.gossipdiscovery.processes.Ports.freePort;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import com.sun.net.httpserver.HttpServer;
import io.gossipdiscovery.bridge.internal.Bridge;
import io.gossipdiscovery.bridge.internal.config.Api;
import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Instance;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/**
 * A cluster with a bridge and the service {@code orders}. Each instance has a loopback address of
 * its own, and names it in its answers. It still answers after its node has ended, so only the
 * bridge can make a proxy avoid it.
 */
final class Shop implements AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(60);
    static final String FIRST = "127.0.0.2";
    static final String SECOND = "127.0.0.3";

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static final InetSocketAddress ANY_PORT = new InetSocketAddress("127.0.0.1", 0);

    private final NodeConfig config =
            NodeConfig.local().cluster("test-" + UUID.randomUUID()).bind("127.0.0.1", 0);
    final Node node = Node.start(config);
    private final Bridge bridge = Bridge.start(
            node,
            new BridgeConfig(
                    Map.of(Api.CONSUL, ANY_PORT, Api.DNS, ANY_PORT, Api.PROMETHEUS, ANY_PORT),
                    Set.of(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    "dc1",
                    "consul"));
    private final List<Node> nodes = new ArrayList<>(List.of(node));
    private final Map<String, HttpServer> servers = new HashMap<>();

    /** The port of all instances. */
    final int port = freePort();

    Shop() {
        await().atMost(LIMIT).until(bridge::isReady);
    }

    int port(Api api) {
        return bridge.addresses().get(api).getPort();
    }

    /** Returns a configuration of the guide, with the ports of this test in place of the usual. */
    String configure(String text, int proxyPort) {
        Map<String, Integer> ports = Map.of(
                "8500",
                port(Api.CONSUL),
                "8600",
                port(Api.DNS),
                "8700",
                port(Api.PROMETHEUS),
                "8000",
                port,
                "8080",
                proxyPort);
        return Pattern.compile("\\b8[05678][08]0\\b")
                .matcher(text)
                .replaceAll(it -> ports.get(it.group()).toString());
    }

    /** Starts a web server if there is none, and returns its instance. */
    Instance serve(String host) {
        if (!servers.containsKey(host)) {
            try {
                HttpServer server = HttpServer.create(new InetSocketAddress(host, port), 0);
                server.createContext("/", call -> {
                    call.getResponseHeaders().set("Instance", host);
                    call.sendResponseHeaders(200, -1);
                    call.close();
                });
                server.start();
                servers.put(host, server);
            } catch (IOException e) {
                abort("needs the address " + host + ": " + e.getMessage());
            }
        }
        // The ids are equal, which must not make a client merge the instances.
        return Instance.of("orders", "orders", host, port)
                .withMetadata(Map.of(
                        "tag.0", "traefik.enable=true", "tag.1", "traefik.http.routers.orders.rule=PathPrefix(`/`)"));
    }

    /** Ends a node and the web server of its host without a word to the other nodes. */
    void kill(Node member, String host) {
        servers.remove(host).stop(0);
        member.close();
    }

    /** Starts a node with these instances. */
    Node start(Instance... instances) {
        Node member = Node.start(config.seeds(node.self().address().toString()));
        nodes.add(member);
        member.replace(List.of(), List.of(instances));
        await().atMost(LIMIT).until(() -> List.of(instances).stream().allMatch(this::isListed));
        return member;
    }

    private boolean isListed(Instance instance) {
        return node.catalog().all(instance.service()).stream()
                .anyMatch(it -> it.instance().equals(instance));
    }

    /** Registers 200 instances, and returns their hosts. */
    Set<String> registerMany() {
        for (int i = 1; i <= 200; i++) {
            node.register(serve("127.0.1." + i).withId("i" + i));
        }
        await().atMost(LIMIT).until(() -> node.select("orders").instances().size() == 200);
        return Set.copyOf(servers.keySet());
    }

    /** Kills, stops and restarts an instance beside {@link #FIRST}, which must be running. */
    void assertFollowsChanges(Callable<Collection<String>> hostsOfClient) {
        Node second = start(serve(SECOND));
        assertSees(hostsOfClient, "after the start", FIRST, SECOND);
        second.close();
        assertSees(hostsOfClient, "after the kill", FIRST);
        second = start(serve(SECOND));
        assertSees(hostsOfClient, "after the restart", FIRST, SECOND);
        second.drain(LIMIT).join();
        assertSees(hostsOfClient, "while it drains", FIRST);
        second.leave(LIMIT).join();
        start(serve(SECOND));
        assertSees(hostsOfClient, "after the stop and the restart", FIRST, SECOND);
    }

    static void assertSees(Callable<Collection<String>> hostsOfClient, String when, String... hosts) {
        await(when)
                .atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(hostsOfClient.call()).containsExactlyInAnyOrder(hosts));
    }

    /** Calls a proxy, and returns the hosts that have answered and the statuses of failures. */
    static Set<String> call(int proxyPort, int times) throws Exception {
        Set<String> hosts = new HashSet<>();
        for (int i = 0; i < times; i++) {
            HttpResponse<String> answer = send(proxyPort, "GET", "/", "");
            hosts.add(answer.headers().firstValue("Instance").orElse("status " + answer.statusCode()));
        }
        return hosts;
    }

    static HttpResponse<String> send(int port, String method, String path, String body) throws Exception {
        return HTTP.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .timeout(LIMIT)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** Asserts that the bridge has understood all that the client has sent. */
    void assertNothingRefused() {
        assertThat(bridge.counters())
                .containsEntry("http.invalid", 0L)
                .containsEntry("http.errors", 0L)
                .containsEntry("dns.invalid", 0L)
                .containsEntry("dns.errors", 0L);
    }

    @Override
    public void close() {
        bridge.close();
        nodes.forEach(Node::close);
        servers.values().forEach(server -> server.stop(0));
    }
}
