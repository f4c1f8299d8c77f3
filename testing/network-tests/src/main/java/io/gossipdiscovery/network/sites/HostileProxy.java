package io.gossipdiscovery.network.sites;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executors;

/** An HTTP proxy in the path of a link. It has no key, and replays or alters the answers. */
final class HostileProxy {
    /** What the proxy does with an answer. */
    enum Mode {
        /** Passes it on, and records it. */
        RECORD,
        /** Sends a recorded one in its place. The longest, which have instances, come first. */
        REPLAY,
        /** Changes one bit, each time in another place. */
        ALTER
    }

    private final List<byte[]> recorded = new ArrayList<>();
    private Mode mode = Mode.RECORD;
    private int count;

    void start(String host, URI target) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(host, Wan.LINK_PORT), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", exchange -> forward(exchange, target));
        server.start();
    }

    synchronized void setMode(Mode mode) {
        this.mode = mode;
        count = 0;
        recorded.sort(Comparator.comparingInt(answer -> -answer.length));
    }

    /** Returns the number of answers since the mode was set. */
    synchronized int count() {
        return count;
    }

    private void forward(HttpExchange exchange, URI target) throws IOException {
        try (exchange) {
            var to = (HttpURLConnection)
                    target.resolve(exchange.getRequestURI()).toURL().openConnection();
            to.setRequestMethod(exchange.getRequestMethod());
            exchange.getRequestHeaders().forEach((name, values) -> to.setRequestProperty(name, values.get(0)));
            to.setDoOutput(true);
            exchange.getRequestBody().transferTo(to.getOutputStream());
            if (to.getResponseCode() != 200) {
                exchange.sendResponseHeaders(to.getResponseCode(), -1);
                return;
            }
            byte[] answer = treat(to.getInputStream().readAllBytes());
            if (to.getContentType() != null) {
                exchange.getResponseHeaders().set("Content-Type", to.getContentType());
            }
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
        }
    }

    private synchronized byte[] treat(byte[] answer) {
        int number = count++;
        switch (mode) {
            case RECORD -> recorded.add(answer);
            case ALTER -> answer[(answer.length - 1) * (number % 5) / 4] ^= 1;
            case REPLAY -> {
                return recorded.get(number % recorded.size());
            }
        }
        return answer;
    }
}
