package io.gossipdiscovery.cli.flood;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import com.google.gson.Gson;
import com.sun.net.httpserver.HttpServer;

import io.gossipdiscovery.model.Address;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** An agent in a JVM of its own, with all kinds of ports. It exports orders to the site eu. */
final class AgentProcess implements AutoCloseable {

    static final String CLUSTER_KEY = "A".repeat(43) + "=";
    static final String GOOD_TOKEN = "good-0123456789abcdef";
    static final String BAD_TOKEN = "bad-0123456789abcdef";

    /** The ports of the agent, each with the words after which the log names its address. */
    enum Port {
        GOSSIP("Node"),
        EUREKA("eureka at"),
        CONSUL("consul at"),
        DNS("dns at"),
        PROMETHEUS("prometheus at"),
        LINK("other sites at");

        private final Pattern inLog;

        Port(String words) {
            inLog = Pattern.compile(words + " 127.0.0.1:(\\d+)");
        }
    }

    final Process process;
    final Path linkKey;
    private final Path log;
    private final Map<Port, InetSocketAddress> addresses = new EnumMap<>(Port.class);

    /** An empty Eureka server. By copying it, the agent need not wait 40 s for clients. */
    private final HttpServer oldServer =
            HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);

    AgentProcess(Path folder, String heap, Address seed) throws IOException {
        oldServer.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody()
                                .write("{\"applications\":{}}".getBytes(StandardCharsets.UTF_8));
                    }
                });
        oldServer.start();
        log = folder.resolve("log");
        linkKey = Files.writeString(folder.resolve("link-key"), "E".repeat(43) + "=");
        Files.writeString(folder.resolve("key"), CLUSTER_KEY);
        Files.write(
                folder.resolve("tokens"),
                List.of(GOOD_TOKEN + " register orders*", BAD_TOKEN + " register stock*"));
        String arguments =
                """
            agent --bind-port 0 --seed %s --key-file key --token-file tokens --copy-from http://127.0.0.1:%d
            --eureka 0 --consul 0 --dns 0 --prometheus 0 --site us --site-listen 0 --link eu --link-key-file link-key --export orders
            """
                        .formatted(seed, oldServer.getAddress().getPort());
        List<String> command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                heap,
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-jar",
                                Path.of("target/gossip.jar").toAbsolutePath().toString()));
        command.addAll(List.of(arguments.split("\\s+")));
        process =
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        await().atMost(Witness.LIMIT)
                .untilAsserted(
                        () -> assertThat(log()).contains("The bridge is ready", "prometheus at"));
        for (Port port : Port.values()) {
            String number = port.inLog.matcher(log()).results().findFirst().orElseThrow().group(1);
            addresses.put(port, new InetSocketAddress("127.0.0.1", Integer.parseInt(number)));
        }
    }

    InetSocketAddress address(Port port) {
        return addresses.get(port);
    }

    String log() {
        return contentOf(log.toFile());
    }

    record Answer(int status, String text) {}

    /**
     * Sends a request on a new connection, and does not repeat it. The text of the answer includes
     * its headers.
     */
    Answer send(Port port, String token, String line, String body) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(address(port));
            socket.setSoTimeout((int) Witness.LIMIT.toMillis());
            socket.getOutputStream().write(request(token, line, "Connection: close\r\n", body));
            String text =
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (text.isEmpty()) {
                throw new IOException("No answer to " + line);
            }
            return new Answer(Integer.parseInt(text.substring(9, 12)), text);
        }
    }

    static byte[] request(String token, String line, String headers, String body) {
        return "%s HTTP/1.1\r\nX-Consul-Token: %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n%s\r\n%s"
                .formatted(line, token, body.length(), headers, body)
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Registers a Spring application on AWS, and returns the status. */
    int register(String token, String app, int number, Map<String, String> metadata)
            throws IOException {
        String body =
                """
            {"instance": {"instanceId": "%2$s:%1$s:8080", "app": "%1$s", "hostName": "%3$s", "ipAddr": "%3$s",
             "port": {"$": 8080, "@enabled": "true"}, "securePort": {"$": 443, "@enabled": "false"}, "vipAddress": "%1$s", "secureVipAddress": "%1$s",
             "homePageUrl": "http://%3$s:8080/", "statusPageUrl": "http://%3$s:8080/actuator/info", "healthCheckUrl": "http://%3$s:8080/actuator/health",
             "lastDirtyTimestamp": "1767225600000", "leaseInfo": {"durationInSecs": 900}, "metadata": %4$s,
             "dataCenterInfo": {"@class": "com.netflix.appinfo.AmazonInfo", "name": "Amazon", "metadata": {
              "ami-id": "ami-0123456789abcdef0", "instance-id": "i-0123456789abcdef0", "instance-type": "m5.xlarge", "local-ipv4": "%3$s",
              "local-hostname": "%2$s", "availability-zone": "eu-west-1a", "public-hostname": "ec2-203-0-113-25.eu-west-1.compute.amazonaws.com",
              "public-ipv4": "203.0.113.25", "mac": "02:42:ac:11:00:02", "vpc-id": "vpc-0123456789abcdef0", "accountId": "123456789012"}}}}
            """
                        .formatted(
                                app,
                                host(number),
                                "10.1." + number / 250 + "." + number % 250,
                                new Gson().toJson(metadata));
        return send(Port.EUREKA, token, "POST /eureka/apps/" + app, body).status();
    }

    static String host(int number) {
        return "ip-10-1-" + number / 250 + "-" + number % 250 + ".eu-west-1.compute.internal";
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        oldServer.stop(0);
    }
}
