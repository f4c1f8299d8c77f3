package io.gossipdiscovery.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Prints the resident memory of an agent, empty and with 2,000 Eureka clients: {@code ./dev
 * bench-agent}. Each client keeps its connection and listens on a port. Every 30 s it sends a
 * heartbeat, and fetches the changes and the whole list. One client is replaced every 3 s.
 */
@EnabledOnOs(OS.LINUX)
class AgentMemoryBenchmark {
    private static final int CLIENTS = 2_000;
    private static final int SERVICES = 100;
    private static final int ROUNDS = Integer.getInteger("bench.rounds", 4);
    private static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(30) / CLIENTS;

    /** The options that the guide recommends. */
    private static final String SMALL = "-Xmx192m -Xms16m -XX:+UseSerialGC -XX:TieredStopAtLevel=1";

    @ParameterizedTest
    @ValueSource(strings = {"", SMALL})
    void measure(String options, @TempDir Path folder) throws Exception {
        Path log = folder.resolve("log");
        String arguments =
                options
                        + " -jar target/gossip.jar agent --eureka 0 --bind-port 0 --seed 127.0.0.1:1";
        List<String> command = new ArrayList<>(List.of(arguments.strip().split(" ")));
        command.add(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
        Process agent =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        List<Client> clients = new ArrayList<>();
        try (Selector ports = Selector.open()) {
            TimeUnit.SECONDS.sleep(10);
            int port = (int) number("eureka at 127.0.0.1:(\\d+)", Files.readString(log));
            long empty = megabytes(agent, "VmRSS");
            int lists = load(clients, ports, port);
            assertThat(lists).as("whole lists that were fetched").isGreaterThanOrEqualTo(CLIENTS);
            System.out.printf(
                    "java %s -jar gossip.jar: empty %d MB; %d clients %d MB, at most %d MB; %d lists fetched; %d s of CPU%n",
                    options,
                    empty,
                    CLIENTS,
                    megabytes(agent, "VmRSS"),
                    megabytes(agent, "VmHWM"),
                    lists,
                    agent.info().totalCpuDuration().orElseThrow().toSeconds());
        } finally {
            agent.destroyForcibly();
            for (Client client : clients) {
                client.close();
            }
        }
    }

    /** Returns how many lists the clients got. A new bridge answers 503 at first. */
    private static int load(List<Client> clients, Selector ports, int port) throws IOException {
        int lists = 0;
        long start = System.nanoTime();
        for (int turn = 0; turn < ROUNDS * CLIENTS; turn++) {
            int index = turn % CLIENTS;
            if (turn < CLIENTS) {
                clients.add(new Client(index, port, ports));
            } else if (turn % 200 == 0) {
                assertThat(clients.get(index).send("DELETE", clients.get(index).path, ""))
                        .isEqualTo(200);
                clients.set(index, new Client(index, port, ports)).close();
            }
            Client client = clients.get(index);
            assertThat(client.send("PUT", client.path + "?status=UP", "")).isEqualTo(200);
            client.send("GET", "delta", "");
            lists += client.send("GET", "", "") == 200 ? 1 : 0;
            do {
                ports.select(AgentMemoryBenchmark::accept, 1);
            } while (System.nanoTime() - start < turn * TURN_NANOS);
        }
        return lists;
    }

    private static void accept(SelectionKey key) {
        try {
            ((ServerSocketChannel) key.channel()).accept().close();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static long megabytes(Process process, String field) throws IOException {
        return number(
                        field + ":\\s+(\\d+)",
                        Files.readString(Path.of("/proc/" + process.pid() + "/status")))
                / 1024;
    }

    private static long number(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as("%s in %s", pattern, text).isTrue();
        return Long.parseLong(found.group(1));
    }

    private static final class Client {
        private final ServerSocketChannel server = ServerSocketChannel.open();
        private final Socket socket;
        private final InputStream in;
        private final String path;

        Client(int index, int agent, Selector ports) throws IOException {
            server.bind(new InetSocketAddress("127.0.0.1", 0)).configureBlocking(false);
            server.register(ports, SelectionKey.OP_ACCEPT);
            socket = new Socket("127.0.0.1", agent);
            in = new BufferedInputStream(socket.getInputStream());
            String app = "service-" + index % SERVICES;
            String id = app + "-" + UUID.randomUUID().toString().substring(0, 16);
            path = app + "/" + id;
            String json =
                    """
                    {"instance": {"instanceId": "%1$s", "app": "%2$s", "vipAddress": "%2$s", "secureVipAddress": "%2$s",
                    "hostName": "127.0.0.1", "ipAddr": "127.0.0.1", "status": "UP",
                    "port": {"$": %3$d, "@enabled": "true"}, "securePort": {"$": 443, "@enabled": "false"},
                    "homePageUrl": "http://127.0.0.1:%3$d/", "statusPageUrl": "http://127.0.0.1:%3$d/actuator/info",
                    "healthCheckUrl": "http://127.0.0.1:%3$d/actuator/health", "dataCenterInfo": {"name": "MyOwn"},
                    "leaseInfo": {"renewalIntervalInSecs": 30, "durationInSecs": 90},
                    "metadata": {"management.port": "%3$d"}}}"""
                            .formatted(id, app, server.socket().getLocalPort());
            assertThat(send("POST", app, json)).isEqualTo(204);
        }

        /** Returns the status of the answer. */
        int send(String method, String target, String body) throws IOException {
            String request =
                    """
                    %s /eureka/apps/%s HTTP/1.1\r
                    Host: localhost\r
                    Accept: application/json\r
                    Accept-Encoding: gzip\r
                    Content-Type: application/json\r
                    Content-Length: %d\r
                    \r
                    %s"""
                            .formatted(method, target, body.length(), body);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            StringBuilder head = new StringBuilder();
            while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
                head.append(Character.toString(in.read())); // throws if the agent has closed
            }
            int status = (int) number("HTTP/1.1 (\\d+)", head.toString());
            in.skipNBytes(
                    status == 204 ? 0 : number("(?i)content-length: (\\d+)", head.toString()));
            return status;
        }

        void close() throws IOException {
            server.close();
            socket.close();
        }
    }
}
