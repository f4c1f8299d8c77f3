package io.gossipdiscovery.sites.internal;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A load balancer between two sites, or an attacker. */
final class Proxy implements AutoCloseable {
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    volatile Rule rule;

    /** An answer, which ends early if its body has fewer bytes than its length. */
    record Reply(int status, byte[] body, int length) {
        Reply(int status, byte[] body) {
            this(status, body, body.length);
        }
    }

    interface Rule {
        Reply answer(byte[] request) throws IOException;
    }

    Proxy(Rule rule) throws IOException {
        this(HttpServer.create(), rule);
    }

    Proxy(HttpServer server, Rule rule) throws IOException {
        this.server = server;
        this.rule = rule;
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
        server.setExecutor(threads);
        server.createContext("/link", this::serve);
        server.start();
    }

    private void serve(HttpExchange exchange) throws IOException {
        Reply reply = rule.answer(exchange.getRequestBody().readAllBytes());
        exchange.sendResponseHeaders(reply.status, reply.length);
        exchange.getResponseBody().write(reply.body);
        exchange.getResponseBody().flush();
        if (reply.body.length < reply.length) {
            throw new IOException("makes the server close the connection");
        }
        exchange.close();
    }

    static Reply post(URI url, byte[] body) throws IOException {
        HttpURLConnection http = (HttpURLConnection) url.toURL().openConnection();
        http.setDoOutput(true);
        http.getOutputStream().write(body);
        int status = http.getResponseCode();
        try (InputStream in = status == 200 ? http.getInputStream() : http.getErrorStream()) {
            return new Reply(status, in.readAllBytes());
        }
    }

    URI url() {
        return url("http://127.0.0.1");
    }

    URI url(String schemeAndHost) {
        return URI.create(schemeAndHost + ":" + server.getAddress().getPort() + "/link");
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
