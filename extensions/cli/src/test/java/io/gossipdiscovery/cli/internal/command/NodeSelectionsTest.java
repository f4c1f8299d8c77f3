package io.gossipdiscovery.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.cli.internal.command.TestCluster.Result;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.model.Instance;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The command line shows what the nodes conclude, including what their member lists do not say. */
class NodeSelectionsTest {
    /** Members on a loopback address never count as flapping, so version 2 needs another one. */
    @Test
    @Tag("linux")
    void waitDoesNotCountAVersionThatTheNodesExcludeAsFlapping() throws SocketException {
        Optional<String> host = outerAddress();
        assumeTrue(host.isPresent(), "This machine has only loopback addresses");
        Instance second = Instance.of("cart", "cart-new", host.get(), 8080).withVersion("2");
        try (TestCluster cluster = new TestCluster(EncryptionKey.generate())) {
            List<Node> callers = List.of(cluster.start("cart", "1"), cluster.start("cart", "1"));
            int port = 0;
            for (int crashes = 0; crashes <= 3; crashes++) {
                try (Node node = cluster.startApart(host.get(), port, second)) {
                    port = node.self().address().port();
                    InstanceState state = crashes < 3 ? InstanceState.UP : InstanceState.FLAPPING;
                    TestCluster.await(() -> callers.stream().allMatch(it -> sees(it, node, state)));

                    Result wait = cluster.run("wait", "cart", "--version", "2", "--timeout", "0");

                    if (crashes < 3) {
                        assertThat(wait.out()).startsWith("3 of 3 nodes would call");
                    } else {
                        assertThat(callers.get(0).catalog().select("cart").instances())
                                .doesNotContain(second);
                        assertThat(wait.code()).isEqualTo(1);
                        assertThat(wait.out().strip()).endsWith("know 0 of 1 healthy instances");
                        assertThat(cluster.run("services").out())
                                .containsPattern("cart-new .* flapping .* no: it has failed and come back");
                    }
                }
            }
        }
    }

    @Test
    void theCommandsSayThatTheProgramOfACrashedAgentStillGetsCalls() throws IOException {
        try (TestCluster cluster = new TestCluster("");
                ServerSocket database = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Node caller = cluster.start("cart", "");
            Node agent = cluster.start("agent", "");
            agent.register(Instance.of("db", "db-1", "127.0.0.1", database.getLocalPort()));
            TestCluster.await(() -> !caller.catalog().all("db").isEmpty());

            cluster.kill(agent);

            assertThat(cluster.run("services", "db").out())
                    .containsPattern("db-1 .* dead .* yes, but its node was declared dead");
            assertThat(cluster.run("explain", "db").out())
                    .startsWith("0 of 1 nodes would call db, except as a last resort.");
            assertThat(cluster.run("explain", "db-1").out())
                    .contains("is dead for all other nodes")
                    .containsPattern("db-1 at .* still gets calls");
        }
    }

    private static boolean sees(Node caller, Node owner, InstanceState state) {
        return caller.catalog().all("cart").stream()
                .anyMatch(it -> it.node().equals(owner.self()) && it.state() == state);
    }

    private static Optional<String> outerAddress() throws SocketException {
        return NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(it -> it instanceof Inet4Address && !it.isLoopbackAddress() && !it.isLinkLocalAddress())
                .map(InetAddress::getHostAddress)
                .findFirst();
    }
}
