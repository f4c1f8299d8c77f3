package io.gossipdiscovery.cli.internal.command;

import io.gossipdiscovery.model.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Forwards a TCP port to a node, as {@code kubectl port-forward} does. */
final class Relay implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 8, InetAddress.getByName("127.0.0.1"));

    Relay(Address node) throws IOException {
        inBackground(() -> relay(server, node));
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        server.close();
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
        Thread thread = new Thread(() -> {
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
