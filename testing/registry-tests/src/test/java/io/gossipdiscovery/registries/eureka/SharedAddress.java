package io.gossipdiscovery.registries.eureka;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A load balancer for TCP, which gives each new connection to the next of some ports. */
final class SharedAddress implements AutoCloseable {
    private final InetAddress loopback = InetAddress.getLoopbackAddress();
    private final ServerSocket server = new ServerSocket(0, 50, loopback);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile List<Integer> ports;

    SharedAddress(int port) throws IOException {
        ports = List.of(port);
        threads.submit(
                () -> {
                    for (int i = 0; ; i++) {
                        Socket client = server.accept();
                        List<Integer> now = ports;
                        int next = now.get(i % now.size());
                        threads.submit(() -> serve(client, next));
                    }
                });
    }

    private long serve(Socket client, int port) throws IOException {
        try (client;
                Socket target = new Socket(loopback, port)) {
            threads.submit(() -> pass(client, target));
            return pass(target, client);
        }
    }

    private static long pass(Socket from, Socket to) throws IOException {
        try (from;
                to) {
            return from.getInputStream().transferTo(to.getOutputStream());
        }
    }

    int port() {
        return server.getLocalPort();
    }

    void leadTo(Integer... next) {
        ports = List.of(next);
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
    }
}
