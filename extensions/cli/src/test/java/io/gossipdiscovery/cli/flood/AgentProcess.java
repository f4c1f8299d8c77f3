package io.gossipdiscovery.cli.flood;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.processes.ChildProcess;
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

/**
 * An agent in a JVM of its own, with all kinds of ports.
 */
final class AgentProcess implements AutoCloseable {

    static final String CLUSTER_KEY = "A".repeat(43) + "=";
    static final String GOOD_TOKEN = "good-0123456789abcdef";
    static final String BAD_TOKEN = "bad-0123456789abcdef";

    /** The ports of the agent, each with the words after which the log names its address. */
    enum Port {
        GOSSIP("Node"),
        CONSUL("consul at"),
        DNS("dns at"),
        PROMETHEUS("prometheus at");

        private final Pattern inLog;

        Port(String words) {
            inLog = Pattern.compile(words + " 127.0.0.1:(\\d+)");
        }
    }

    final ChildProcess process;
    private final Map<Port, InetSocketAddress> addresses = new EnumMap<>(Port.class);

    AgentProcess(Path folder, String heap, Address seed) throws IOException {
        Files.writeString(folder.resolve("key"), CLUSTER_KEY);
        Files.write(folder.resolve("tokens"), List.of(GOOD_TOKEN, BAD_TOKEN));
        String arguments = """
            agent --bind-port 0 --seed %s --key-file key --token-file tokens
            --consul 0 --dns 0 --prometheus 0
            """.formatted(seed);
        List<String> command = new ArrayList<>(List.of(
                heap, "-jar", Path.of("target/gossip.jar").toAbsolutePath().toString()));
        command.addAll(List.of(arguments.split("\\s+")));
        process = ChildProcess.start(ChildProcess.jvm(command).directory(folder.toFile()), folder.resolve("log"));
        await().atMost(Witness.LIMIT).untilAsserted(() -> assertThat(log()).contains("prometheus at"));
        for (Port port : Port.values()) {
            String number = port.inLog
                    .matcher(log())
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group(1);
            addresses.put(port, new InetSocketAddress("127.0.0.1", Integer.parseInt(number)));
        }
        await().atMost(Witness.LIMIT)
                .until(() -> send(Port.CONSUL, "", "GET /health").status() == 200);
    }

    InetSocketAddress address(Port port) {
        return addresses.get(port);
    }

    String log() {
        return process.output();
    }

    record Answer(int status, String text) {}

    /**
     * Sends a request on a new connection, and does not repeat it. The text of the answer includes
     * its headers.
     */
    Answer send(Port port, String token, String line) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(address(port));
            socket.setSoTimeout((int) Witness.LIMIT.toMillis());
            socket.getOutputStream().write(request(token, line, "Connection: close\r\n"));
            String text = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (text.isEmpty()) {
                throw new IOException("No answer to " + line);
            }
            return new Answer(Integer.parseInt(text.substring(9, 12)), text);
        }
    }

    static byte[] request(String token, String line, String headers) {
        return "%s HTTP/1.1\r\nX-Consul-Token: %s\r\n%s\r\n"
                .formatted(line, token, headers)
                .getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        process.close();
    }
}
