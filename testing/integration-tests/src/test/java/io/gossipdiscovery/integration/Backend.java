package io.gossipdiscovery.integration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ServerSocketFactory;

/** An HTTP/1.1 server that records each request as it arrives, and can fail in several ways. */
final class Backend implements AutoCloseable {
    private static final int TLS_HANDSHAKE = 0x16;

    /** Headers that depend on the ports, or on how the body is divided. */
    private static final String VARYING = "(host|content-length|transfer-encoding):.*";

    private static final Set<Integer> USED_PORTS = ConcurrentHashMap.newKeySet();

    final List<Arrival> arrivals = new CopyOnWriteArrayList<>();

    /** Counts the clients that began with TLS, although this server has none. */
    final AtomicInteger handshakes = new AtomicInteger();

    private final ServerSocket server;
    private final Socket refusing = new Socket();
    private final List<Socket> connections = new CopyOnWriteArrayList<>();
    private final List<Socket> hanging = new CopyOnWriteArrayList<>();
    private volatile String status = "200 OK";
    private volatile boolean hangsUp;
    private volatile boolean hangs;
    private volatile boolean breaksOff;
    private final Thread acceptor;

    /** A request. Its headers are sorted and in lower case. */
    record Arrival(String line, List<String> headers, String body) {}

    private Backend(ServerSocketFactory sockets) throws IOException {
        refusing.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        server = sockets.createServerSocket(0, 0, InetAddress.getLoopbackAddress());
        acceptor = new Thread(() -> accept(server));
        acceptor.start();
    }

    static Backend plain() throws IOException {
        return withUnusedPorts(ServerSocketFactory.getDefault());
    }

    static Backend with(Certificate certificate) throws IOException {
        return withUnusedPorts(certificate.server().getServerSocketFactory());
    }

    /** Tests share their callers, which remember a failing port for minutes, and the system may hand it out again. */
    private static Backend withUnusedPorts(ServerSocketFactory sockets) throws IOException {
        while (true) {
            Backend backend = new Backend(sockets);
            if (USED_PORTS.add(backend.port()) && USED_PORTS.add(backend.refusingPort())) {
                return backend;
            }
            backend.close();
        }
    }

    int port() {
        return server.getLocalPort();
    }

    /** Returns a port that refuses connections, and that no other program can take. */
    int refusingPort() {
        return refusing.getLocalPort();
    }

    void redirectTo(String url) {
        status = "303 See Other\r\nLocation: " + url;
    }

    /** Sets the status of all answers, such as {@code 404 Not Found}. */
    void answerWith(String status) {
        this.status = status;
    }

    /** Sets whether each connection is closed after its request has arrived, without an answer. */
    void hangUp(boolean hangsUp) {
        this.hangsUp = hangsUp;
    }

    /** Closes each connection in the middle of the body of its answer. */
    void breakOffBodies() {
        breaksOff = true;
    }

    void neverAnswer() {
        hangs = true;
    }

    /** Answers the requests that hang, and all later ones. */
    void answerAgain() throws IOException {
        hangs = false;
        for (Socket connection : hanging) {
            answer(connection, status);
        }
        hanging.clear();
    }

    /** Answers all later requests, but not those whose clients have given up. */
    void forgetHangingCalls() {
        hangs = false;
        hanging.clear();
    }

    @Override
    public void close() throws IOException {
        refusing.close();
        server.close();
        try {
            acceptor.join(); // until then, the port still accepts connections
        } catch (InterruptedException e) {
            throw new InterruptedIOException();
        }
        for (Socket connection : connections) {
            connection.close();
        }
    }

    private void accept(ServerSocket socket) {
        try {
            while (true) {
                Socket connection = socket.accept();
                connections.add(connection);
                new Thread(() -> serve(connection)).start();
            }
        } catch (IOException closed) {
            // The server has stopped.
        }
    }

    private void serve(Socket connection) {
        try (connection) {
            BufferedReader in = new BufferedReader(new InputStreamReader(connection.getInputStream(), ISO_8859_1));
            int first;
            while ((first = in.read()) >= 0) {
                if (first == TLS_HANDSHAKE) {
                    handshakes.incrementAndGet();
                    answer(connection, "400 Bad Request"); // as Tomcat does
                    return;
                }
                Arrival arrival = read((char) first + line(in), in);
                boolean waits = hangs && hanging.add(connection);
                arrivals.add(arrival);
                if (hangsUp) {
                    return;
                }
                if (breaksOff) {
                    String start = "HTTP/1.1 " + status + "\r\nTransfer-Encoding: chunked\r\n\r\n3\r\ntwo\r\n";
                    connection.getOutputStream().write(start.getBytes(ISO_8859_1));
                    return;
                }
                if (!waits) {
                    answer(connection, status);
                }
            }
        } catch (IOException closed) {
            // The client has gone, or this server has stopped.
        }
    }

    private void answer(Socket connection, String status) throws IOException {
        String answer = "HTTP/1.1 " + status + "\r\nContent-Length: 0\r\n\r\n";
        connection.getOutputStream().write(answer.getBytes(ISO_8859_1));
    }

    private static Arrival read(String requestLine, BufferedReader in) throws IOException {
        List<String> headers = new ArrayList<>();
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            headers.add(line.toLowerCase(Locale.ROOT));
        }
        StringBuilder body = new StringBuilder();
        for (String header : headers) {
            if (header.startsWith("content-length: ")) {
                copy(in, Integer.parseInt(header.split(" ")[1]), body);
            } else if (header.equals("transfer-encoding: chunked")) {
                int length;
                do {
                    length = Integer.parseInt(line(in), 16);
                    copy(in, length, body);
                    line(in);
                } while (length > 0);
            }
        }
        headers.removeIf(header -> header.matches(VARYING));
        return new Arrival(requestLine, headers.stream().sorted().toList(), body.toString());
    }

    private static void copy(BufferedReader in, int length, StringBuilder to) throws IOException {
        for (int i = 0; i < length; i++) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            to.append((char) next);
        }
    }

    private static String line(BufferedReader in) throws IOException {
        String line = in.readLine();
        if (line == null) {
            throw new EOFException();
        }
        return line;
    }
}
