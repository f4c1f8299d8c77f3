package io.gossipdiscovery.bench.calls;

import io.gossipdiscovery.network.ChildProcess;
import io.gossipdiscovery.network.RealCluster;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Starts the program {@code consul} as a single server that keeps its data in memory. */
final class ConsulAgent {
    private ConsulAgent() {}

    static boolean isInstalled() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "consul")));
    }

    /** Returns when the server accepts registrations. */
    static Discovery.Server start() {
        String port = freePort();
        List<String> command =
                List.of(
                        "consul",
                        "agent",
                        "-dev",
                        "-hcl=disable_update_check=true",
                        "-http-port=" + port,
                        "-server-port=" + freePort(),
                        "-serf-lan-port=" + freePort(),
                        "-serf-wan-port=-1",
                        "-dns-port=-1",
                        "-grpc-port=-1");
        AtomicBoolean isReady = new AtomicBoolean();
        ChildProcess process =
                ChildProcess.start(
                        command,
                        line -> isReady.compareAndSet(false, line.contains("Synced node info")));
        RealCluster.await("Consul is ready", isReady::get, () -> "running: " + process.isAlive());
        return new Discovery.Server(port, process::close);
    }

    private static String freePort() {
        try (ServerSocket socket = new ServerSocket(0)) {
            return Integer.toString(socket.getLocalPort());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
