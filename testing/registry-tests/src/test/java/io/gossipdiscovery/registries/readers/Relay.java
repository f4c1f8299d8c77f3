package io.gossipdiscovery.registries.readers;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** Passes connections on to a port that can change, as a load balancer before two bridges does. */
final class Relay implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new ArrayList<>();
    private int target;

    Relay(int target) throws IOException {
        this.target = target;
        new Thread(this::accept).start();
    }

    int port() {
        return server.getLocalPort();
    }

    private void accept() {
        try {
            while (true) {
                connect(server.accept());
            }
        } catch (IOException e) {
            // closed
        }
    }

    private synchronized void connect(Socket client) throws IOException {
        Socket bridge = new Socket(server.getInetAddress(), target);
        sockets.addAll(List.of(client, bridge));
        new Thread(() -> copy(client, bridge)).start();
        new Thread(() -> copy(bridge, client)).start();
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // closed
        }
    }

    /** Closes all connections. New ones go to this port. */
    synchronized void switchTo(int port) throws IOException {
        target = port;
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        switchTo(0);
    }
}
