package io.gossipdiscovery.bench.calls;

import static io.gossipdiscovery.processes.Ports.freePort;

import io.gossipdiscovery.network.RealCluster;
import io.gossipdiscovery.processes.ChildProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** Starts the program {@code consul} as a single server. */
final class ConsulAgent {
    static final int USUAL_PORT = 8500;

    private ConsulAgent() {}

    /** Returns a function that starts the server, and waits until it accepts registrations. */
    static Supplier<ChildProcess> at(int port, Path data) {
        return at(port, data, List.of());
    }

    /** Does the same through a launcher, which is a command that runs the rest of its arguments. */
    static Supplier<ChildProcess> at(int port, Path data, List<String> launcher) {
        List<String> command = Discovery.with(
                launcher,
                "consul",
                "agent",
                "-server",
                "-bootstrap",
                "-bind=127.0.0.1",
                "-data-dir=" + data,
                "-hcl=disable_update_check=true",
                "-http-port=" + port,
                "-server-port=" + freePort(),
                "-serf-lan-port=" + freePort(),
                "-serf-wan-port=-1",
                "-dns-port=-1",
                "-grpc-port=-1");
        return () -> start(command);
    }

    private static ChildProcess start(List<String> command) {
        AtomicBoolean isReady = new AtomicBoolean();
        ChildProcess process =
                ChildProcess.start(command, line -> isReady.compareAndSet(false, line.contains("New leader elected")));
        RealCluster.await("Consul is ready", isReady::get, () -> "running: " + process.isAlive());
        return process;
    }
}
