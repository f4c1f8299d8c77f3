package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.catalog.PortCheckScheduler;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.transport.EventLoopThread;
import io.gossipdiscovery.internal.transport.PortProbe;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.internal.transport.Transport;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Two nodes lose their gossip. Only an instance that may still answer calls stays a last resort.
 */
@Tag("slow")
class DeadInstancesTest {
    @RegisterExtension
    final Nodes nodes = new Nodes();

    private volatile boolean isCut;
    private volatile boolean isStopped;

    @Test
    void anInstanceIsKeptUnlessItsPortRefuses() throws IOException {
        try (ServerSocket running = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
                Socket closed = new Socket()) {
            // The port of a client is reserved and refuses connections. If the socket were only
            // bound, macOS would let them time out.
            closed.bind(new InetSocketAddress("127.0.0.1", 0));
            closed.connect(running.getLocalSocketAddress());
            GossipDiscovery caller = start(List.of());
            GossipDiscovery owner = start(List.of(caller.self().address()));
            owner.register(Instance.of("running", "1", "127.0.0.1", running.getLocalPort()));
            owner.register(Instance.of("closed", "1", "127.0.0.1", closed.getLocalPort()));
            owner.register(Instance.of("silent", "1", "127.0.0.2", running.getLocalPort()));
            await("all are known").until(() -> caller.catalog().services().size() == 3);

            isCut = true;

            await("one is dropped")
                    .until(caller::catalog, actual -> actual.services().size() < 3);
            await("one is unreachable")
                    .until(() -> caller.select("silent").entries().get(0).state() == InstanceState.UNREACHABLE);
            assertThat(caller.catalog().services()).containsExactly("running", "silent");
            assertThat(caller.select("running").instances()).hasSize(1);
            assertThat(caller.select("running").isLastResort()).isTrue();

            isStopped = true;

            await("the others are dropped")
                    .until(() -> caller.catalog().services().isEmpty());

            isCut = false;

            await("all are back")
                    .until(() -> caller.select("closed").instances().size() == 1);
        }
    }

    private GossipDiscovery start(List<Address> seeds) {
        return nodes.add(Node.start(NodeConfig.local().cluster("test"), List.of(() -> seeds), new Firewall()));
    }

    /**
     * Real sockets. While the gossip is cut, nodes send nothing. The machine of "silent" does not
     * answer until the instances are stopped.
     */
    private final class Firewall implements Network {
        @Override
        public Transport bind(EventLoopThread loop, InetAddress ip, int port) throws IOException {
            Transport sockets = SOCKETS.bind(loop, ip, port);
            return (Transport) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {Transport.class},
                    (proxy, method, arguments) -> isCut && method.getName().matches("send.*|openLifeline")
                            ? null
                            : method.invoke(sockets, arguments));
        }

        @Override
        public void probe(
                PortCheckScheduler.Check check, PortProbe.Threads threads, Consumer<TcpProbe.Result> listener) {
            if (isStopped) {
                listener.accept(TcpProbe.Result.REFUSED);
            } else if (check.target().host().equals("127.0.0.2")) {
                listener.accept(TcpProbe.Result.NO_REPLY);
            } else {
                SOCKETS.probe(check, threads, listener);
            }
        }
    }
}
