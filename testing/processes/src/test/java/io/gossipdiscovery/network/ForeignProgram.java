package io.gossipdiscovery.network;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Random;

/**
 * A program that does not use gossip. It serves HTTP at the port of a node. For each line of input
 * it sends HTTP requests and random bytes to all nodes, then prints a line.
 */
final class ForeignProgram {
    private static final int UDP_PACKETS = 200;
    private static final int MAX_BYTES = 1400;
    private static final int READ_TIMEOUT_MILLIS = 200;
    private static final String REQUEST = "GET / HTTP/1.1\r\nHost: node\r\n\r\n";

    private final InetAddress self;
    private final Random random;

    private ForeignProgram(InetAddress self, Random random) {
        this.self = self;
        this.random = random;
    }

    /** Arguments: number of its own address, number of nodes, seed of the random bytes. */
    public static void main(String[] args) throws IOException {
        InetAddress self = InetAddress.getByName(Addresses.host(Integer.parseInt(args[0])));
        HttpServer server = HttpServer.create(new InetSocketAddress(self, Addresses.PORT), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(404, -1);
            exchange.close();
        });
        server.start();
        System.out.println("started");
        ForeignProgram program = new ForeignProgram(self, new Random(Long.parseLong(args[2])));
        while (System.in.read() == '\n') {
            for (int node = 1; node <= Integer.parseInt(args[1]); node++) {
                program.sendTo(InetAddress.getByName(Addresses.host(node)));
            }
            System.out.println("sent");
        }
        server.stop(0);
    }

    private void sendTo(InetAddress node) throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, self)) {
            for (int i = 0; i < UDP_PACKETS; i++) {
                byte[] bytes = randomBytes();
                socket.send(new DatagramPacket(bytes, bytes.length, node, Addresses.PORT));
            }
        }
        sendOverTcp(node, REQUEST.getBytes(StandardCharsets.US_ASCII));
        sendOverTcp(node, randomBytes());
        sendOverTcp(node, new byte[0]);
    }

    private byte[] randomBytes() {
        byte[] bytes = new byte[random.nextInt(MAX_BYTES)];
        random.nextBytes(bytes);
        return bytes;
    }

    private void sendOverTcp(InetAddress node, byte[] bytes) {
        try (Socket socket = new Socket(node, Addresses.PORT, self, 0)) {
            socket.setSoTimeout(READ_TIMEOUT_MILLIS);
            socket.getOutputStream().write(bytes);
            socket.getInputStream().readNBytes(MAX_BYTES);
        } catch (IOException e) {
            // Nodes may close the connection or send no reply.
        }
    }
}
