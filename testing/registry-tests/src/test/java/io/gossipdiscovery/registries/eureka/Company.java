package io.gossipdiscovery.registries.eureka;

import static io.gossipdiscovery.network.Ports.freePort;

import com.sun.net.httpserver.HttpServer;

import io.gossipdiscovery.bridge.internal.Bridge;
import io.gossipdiscovery.bridge.internal.config.Api;
import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.network.ChildProcess;
import io.gossipdiscovery.registries.clients.OldApplication;
import io.gossipdiscovery.registries.clients.Programs;
import io.gossipdiscovery.registries.clients.SpringLine;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.netflix.eureka.server.EnableEurekaServer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** Starts the nodes, bridges, servers and applications of a test, and ends them all. */
final class Company implements AutoCloseable {
    static final String CLASS_PATH = System.getProperty("java.class.path");

    /** Switches off the libraries that only other tests need. */
    private static final List<String> PLAIN =
            List.of(
                    "server.address=127.0.0.1",
                    "spring.main.banner-mode=off",
                    "spring.cloud.config.enabled=false",
                    "spring.cloud.consul.enabled=false",
                    "eureka.client.jersey.enabled=false");

    private final Deque<AutoCloseable> running = new ArrayDeque<>();
    private final NodeConfig config =
            NodeConfig.lan().cluster("test-" + UUID.randomUUID()).bind("127.0.0.1", 0);

    /** A node that only looks on, and is the seed of the others. */
    final RunningNode observer = add(RunningNode.start(config));

    /** A bridge with a node of its own. */
    record Agent(RunningNode node, Bridge bridge) {
        int port() {
            return bridge.addresses().get(Api.EUREKA).getPort();
        }

        Agent awaitReady() {
            await().until(bridge::isReady);
            return this;
        }

        /** Ends it without a word to the other nodes. */
        void kill() {
            node.close();
            bridge.close();
        }
    }

    static ConditionFactory await() {
        return Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptions();
    }

    static String url(int port) {
        return "http://127.0.0.1:" + port + "/eureka/";
    }

    <T extends AutoCloseable> T add(T closeable) {
        running.push(closeable);
        return closeable;
    }

    RunningNode node() {
        return add(RunningNode.start(config.seeds(observer.self().address().toString())));
    }

    /** Starts a bridge, which copies from the Eureka servers at some ports. */
    Agent bridge(int port, Integer... copyFrom) {
        RunningNode node = node();
        List<URI> servers = Stream.of(copyFrom).map(it -> URI.create(url(it))).toList();
        BridgeConfig settings =
                BridgeConfig.create().withPort(Api.EUREKA, "" + port).withCopyFrom(servers);
        return new Agent(node, add(Bridge.start(node, settings)));
    }

    /** Starts the first bridge. It copies an empty list, and so need not wait 40 s for clients. */
    Agent firstBridge(int port) {
        return bridge(port, answering("{\"applications\":{}}")).awaitReady();
    }

    /** Starts a web server that answers each request with a text, and returns its port. */
    int answering(String text) {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 4096);
            server.createContext(
                    "/",
                    exchange -> {
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
                        exchange.close();
                    });
            server.start();
            running.push(() -> server.stop(0));
            return server.getAddress().getPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts a bridge in a process of its own. */
    ChildProcess bridgeProcess(int port) {
        List<String> arguments =
                List.of(config.cluster(), observer.self().address().toString(), "" + port);
        return add(Programs.java("bridge", CLASS_PATH, BridgeProcess.class, arguments));
    }

    /** Takes the cluster, a seed and the port. */
    static final class BridgeProcess {
        public static void main(String[] arguments) throws InterruptedException {
            NodeConfig config =
                    NodeConfig.lan().cluster(arguments[0]).bind("127.0.0.1", 0).seeds(arguments[1]);
            Bridge.start(
                    RunningNode.start(config),
                    BridgeConfig.create().withPort(Api.EUREKA, arguments[2]));
            Thread.currentThread().join();
        }
    }

    /** Starts a real Eureka server in a process of its own, and waits until it answers. */
    ChildProcess eurekaServer(int port, String... more) {
        List<String> settings = new ArrayList<>(List.of(more));
        settings.addAll(
                List.of(
                        "server.port=" + port,
                        "gossip.discovery.enabled=false",
                        "eureka.client.register-with-eureka=false",
                        "eureka.client.fetch-registry=false",
                        "eureka.instance.hostname=localhost", // its default peer, so it has none
                        "eureka.server.use-read-only-response-cache=false",
                        "eureka.server.wait-time-in-ms-when-sync-empty=0"));
        ChildProcess server =
                add(Programs.java("eureka", CLASS_PATH, EurekaServer.class, arguments(settings)));
        await().until(() -> !Http.get(port, "/eureka/apps").isEmpty());
        return server;
    }

    @EnableAutoConfiguration
    @EnableEurekaServer
    static class EurekaServer {
        public static void main(String[] arguments) {
            SpringApplication.run(EurekaServer.class, arguments);
        }
    }

    /** Returns the settings of Spring's client, with short intervals. */
    static List<String> eurekaClient(Integer... ports) {
        return List.of(
                "eureka.client.service-url.defaultZone="
                        + String.join(",", Stream.of(ports).map(Company::url).toList()),
                "eureka.client.registry-fetch-interval-seconds=1",
                "eureka.instance.lease-renewal-interval-in-seconds=1",
                "eureka.instance.hostname=localhost",
                "spring.cloud.loadbalancer.cache.ttl=500ms",
                "management.endpoints.web.exposure.include=serviceregistry");
    }

    /** Starts an application without the library, and returns at once. */
    ChildProcess old(SpringLine line, String name, int port, Integer... servers) {
        return add(line.start(SpringLine.EUREKA, name, port, eurekaClient(servers)));
    }

    /** Returns the command line of an application with the starter. */
    List<String> withStarter(String name, int port, List<String> more) {
        List<String> settings = new ArrayList<>(more);
        settings.add("spring.application.name=" + name);
        settings.add("server.port=" + port);
        settings.add("gossip.discovery.cluster=" + config.cluster());
        settings.add("gossip.discovery.seeds=" + observer.self().address());
        settings.add("gossip.discovery.bind.port=0");
        settings.add("gossip.discovery.shutdown.drain=300ms");
        return arguments(settings);
    }

    /** Starts an application that has only the starter, and returns its port. */
    int modern(String name) {
        int port = freePort();
        List<String> arguments = withStarter(name, port, List.of("eureka.client.enabled=false"));
        add(
                new SpringApplicationBuilder(OldApplication.class)
                        .registerShutdownHook(false)
                        .run(arguments.toArray(String[]::new)));
        return port;
    }

    private static List<String> arguments(List<String> settings) {
        return Stream.concat(PLAIN.stream(), settings.stream()).map(it -> "--" + it).toList();
    }

    /** Waits until the observer would call exactly these ports. */
    void awaitPorts(String service, Integer... ports) {
        List<Integer> expected = Stream.of(ports).sorted().toList();
        await().until(
                        () ->
                                observer.select(service).instances().stream()
                                        .map(Instance::port)
                                        .sorted()
                                        .toList(),
                        expected::equals);
    }

    /** Waits until an application knows exactly these ports of a service. */
    static void awaitKnown(int application, String service, Integer... ports) {
        List<Integer> expected = Stream.of(ports).sorted().toList();
        await().until(
                        () ->
                                Http.get(application, "/instances/" + service)
                                        .lines()
                                        .map(it -> URI.create(it).getPort())
                                        .sorted()
                                        .toList(),
                        expected::equals);
    }

    /**
     * Returns the warnings and errors of Eureka's client. Leaves out that a task took longer than
     * its short interval, which happens at each stop: the client waits for 3 s and blocks the task.
     * The task's next run may then be rejected, because the client has shut down its executor.
     */
    static List<String> complaints(ChildProcess child) {
        return child.output()
                .lines()
                .filter(
                        it ->
                                it.matches(
                                        ".*(WARN|ERROR)\\b.*(netflix|[Ee]ureka|DiscoveryClient).*"))
                .filter(it -> !it.contains("task supervisor timed out"))
                .filter(it -> !it.contains("task supervisor shutting down"))
                .toList();
    }

    /** Returns a registration like that of Spring's client, with a port of this machine. */
    static String registration(int number, int port) {
        return """
                {"instance": {"instanceId": "pod-%1$d-7d9f8b6c5d:service-%2$d:8080", "app": "SERVICE-%2$d",
                "hostName": "127.0.0.1", "ipAddr": "10.1.%3$d.%4$d", "port": {"$": %5$d, "@enabled": "true"},
                "securePort": {"$": 443, "@enabled": "false"}, "metadata": {"management.port": "%5$d"},
                "homePageUrl": "http://127.0.0.1:%5$d/", "statusPageUrl": "http://127.0.0.1:%5$d/actuator/info",
                "healthCheckUrl": "http://127.0.0.1:%5$d/actuator/health", "vipAddress": "service-%2$d",
                "secureVipAddress": "service-%2$d", "lastDirtyTimestamp": "1767225600000"}}"""
                .formatted(number, number % 100, number / 250, number % 250, port);
    }

    @Override
    public void close() {
        while (!running.isEmpty()) {
            try {
                running.pop().close();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
