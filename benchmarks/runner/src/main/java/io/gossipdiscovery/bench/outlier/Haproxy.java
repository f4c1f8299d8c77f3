package io.gossipdiscovery.bench.outlier;

import static io.gossipdiscovery.processes.Ports.freePort;

import io.gossipdiscovery.network.RealCluster;
import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The program {@code haproxy} in front of the providers. It sees the calls of all callers. */
record Haproxy(String port, ChildProcess process) implements AutoCloseable {
    private static final String CONFIGURATION = """
            global
                maxconn 4000
            listen providers
                bind 127.0.0.1:%s
                mode http
                balance leastconn
                timeout connect 1s
                timeout server 5s
                timeout client 60s
                option httpchk GET %s
                default-server check observe layer7 on-error mark-down
            """;

    /** Writes the configuration to a file, and returns when the proxy accepts connections. */
    static Haproxy start(Path file, List<String> providers, String healthPath) throws IOException {
        String port = Integer.toString(freePort());
        StringBuilder configuration = new StringBuilder(CONFIGURATION.formatted(port, healthPath));
        for (String provider : providers) {
            configuration.append("    server p%1$s 127.0.0.1:%1$s\n".formatted(provider));
        }
        Files.writeString(file, configuration);
        ChildProcess process =
                ChildProcess.start(List.of("haproxy", "-db", "-q", "-f", file.toString()), System.err::println);
        RealCluster.await("HAProxy accepts connections", () -> accepts(port), () -> "running: " + process.isAlive());
        return new Haproxy(port, process);
    }

    private static boolean accepts(String port) {
        try (Socket socket = new Socket("127.0.0.1", Integer.parseInt(port))) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
