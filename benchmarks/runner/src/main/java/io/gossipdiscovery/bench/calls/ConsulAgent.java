package io.gossipdiscovery.bench.calls;

import static io.gossipdiscovery.processes.Ports.freePort;

import io.gossipdiscovery.network.RealCluster;
import io.gossipdiscovery.processes.ChildProcess;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Starts the program {@code consul} as a single server that keeps its data in memory. */
final class ConsulAgent {
    private ConsulAgent() {}

    static boolean isInstalled() {
        return Machine.hasProgram("consul");
    }

    /** Returns when the server accepts registrations. */
    static Discovery.Server start() {
        String port = Integer.toString(freePort());
        List<String> command = List.of(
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
                ChildProcess.start(command, line -> isReady.compareAndSet(false, line.contains("Synced node info")));
        RealCluster.await("Consul is ready", isReady::get, () -> "running: " + process.isAlive());
        return new Discovery.Server(port, process::close);
    }
}
