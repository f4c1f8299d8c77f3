package io.gossipdiscovery.cli.node;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;

/** One attempt to connect to a port. Sends nothing. */
final class Probe implements AutoCloseable {
    /** Time after which an attempt has no reply. */
    private static final int CONNECT_MILLIS = 1_000;

    /** Number of attempts in a row without a reply, after which a service counts as down. */
    static final int MAX_SILENT = 3;

    enum Result {
        ACCEPTED,
        REFUSED,
        NO_REPLY
    }

    private final Socket socket = new Socket(Proxy.NO_PROXY);
    private final Result result;

    /** Connects. The caller must close the probe. */
    Probe(String host, int port) {
        result = connect(new InetSocketAddress(host, port));
    }

    /** Connects and closes. */
    static Result once(String host, int port) {
        try (Probe probe = new Probe(host, port)) {
            return probe.result;
        }
    }

    private Result connect(InetSocketAddress address) {
        try {
            socket.connect(address, CONNECT_MILLIS);
            // If nobody listens, the system may choose that port for this socket.
            if (address.equals(socket.getLocalSocketAddress())) {
                socket.setSoLinger(true, 0);
                socket.close();
                return Result.REFUSED;
            }
            return Result.ACCEPTED;
        } catch (ConnectException e) {
            return Result.REFUSED;
        } catch (IOException e) {
            return Result.NO_REPLY;
        }
    }

    Result result() {
        return result;
    }

    /**
     * Closes this side, and waits until the server reacts. Otherwise the next probes would fill the
     * queue of a busy server, which has only five places in Python.
     */
    void awaitServer(int millis) {
        try {
            socket.shutdownOutput();
            socket.setSoTimeout(millis);
            socket.getInputStream().read();
        } catch (IOException e) {
            // the next probe tells what has happened
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // nothing was sent, so nothing is lost
        }
    }
}
