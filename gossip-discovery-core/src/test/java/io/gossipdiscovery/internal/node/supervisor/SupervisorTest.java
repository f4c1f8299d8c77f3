package io.gossipdiscovery.internal.node.supervisor;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Network;
import io.gossipdiscovery.internal.swim.Swim;
import io.gossipdiscovery.internal.transport.Counters;
import io.gossipdiscovery.internal.transport.EventLoopThread;
import io.gossipdiscovery.internal.transport.ProtocolDriver;
import io.gossipdiscovery.internal.transport.Transport;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SupervisorTest implements Supervisor.Owner, ProtocolDriver.Owner {
    private final CompletableFuture<Void> release = new CompletableFuture<>();
    private Supervisor supervisor;

    @BeforeEach
    void start() throws IOException {
        EventLoopThread eventLoop = EventLoopThread.open(new Counters());
        InetAddress ip = InetAddress.getLoopbackAddress();
        Transport transport = Network.SOCKETS.bind(eventLoop, ip, 0);
        NodeId self = new NodeId(Address.of(ip, transport.port()), 1);
        supervisor = new Supervisor(
                new ProtocolRuntime(NodeConfig.local(), self, eventLoop, transport, List.of(), this), this);
        supervisor.start(List.of());
    }

    @AfterEach
    void stop() {
        release.complete(null);
        supervisor.close();
    }

    @Test
    void aStuckEventLoopIsAFailureUntilItContinues() {
        assertThat(supervisor.failure()).isEmpty();

        supervisor.command((swim, now) -> release.join());
        await("it counts as stuck").until(() -> {
            supervisor.checkProgress();
            return supervisor.failure().isPresent();
        });

        release.complete(null);
        await("it works again").until(() -> {
            supervisor.checkProgress();
            return supervisor.failure().isEmpty();
        });
    }

    @Override
    public ProtocolRuntime replace(ProtocolRuntime failed) {
        throw new AssertionError("a stuck runtime must not be replaced");
    }

    @Override
    public void replaced() {}

    @Override
    public void iterationEnded(Swim swim) {}

    @Override
    public Optional<byte[]> readOnlyRequestReceived(Swim swim, byte[] request) {
        return Optional.empty();
    }
}
