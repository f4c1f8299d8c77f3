package io.gossipdiscovery.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.cli.internal.command.TestCluster.Result;
import io.gossipdiscovery.model.Address;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A relay passes the connections for one address to a node with another one. */
class RelayTest {
    @Test
    void onlyASeedMayAnswerUnderAnotherAddress() throws IOException {
        try (TestCluster cluster = new TestCluster("");
                ServerSocket relay = new ServerSocket(0, 8, InetAddress.getByName("127.0.0.1"))) {
            cluster.start("orders", "");
            Address node = cluster.address(0);
            String relayed = "127.0.0.1:" + relay.getLocalPort();
            inBackground(() -> relay(relay, node));

            Result diff = cluster.run("diff", node.toString(), relayed);

            assertThat(diff.code()).isNotZero();
            assertThat(diff.err())
                    .contains("Asked " + relayed + ", but the node " + node + " answered");
            assertThat(cluster.run("wait", "orders", "--seed", relayed).code()).isZero();
        }
    }

    private static void relay(ServerSocket relay, Address to) throws IOException {
        while (true) {
            Socket client = relay.accept();
            Socket node = new Socket(to.inet(), to.port());
            inBackground(() -> copy(client, node));
            inBackground(() -> copy(node, client));
        }
    }

    private static void copy(Socket from, Socket to) throws IOException {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        }
    }

    private static void inBackground(SocketTask task) {
        Thread thread =
                new Thread(
                        () -> {
                            try {
                                task.run();
                            } catch (IOException closed) {
                                // The other side or the test has closed the socket.
                            }
                        });
        thread.setDaemon(true);
        thread.start();
    }

    private interface SocketTask {
        void run() throws IOException;
    }
}
