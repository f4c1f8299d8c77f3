package io.gossipdiscovery.registries.eureka;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** The answer to a request. */
record Http(int status, String body) {
    static final String JSON = "application/json";

    /** Returns the body of an answer with status 200, or throws. */
    static String get(int port, String path) {
        Http answer = send(port, "GET " + path, JSON, "");
        if (answer.status != 200) {
            throw new IllegalStateException(path + ": " + answer);
        }
        return answer.body;
    }

    /** Sends a request such as {@code PUT /path}. Its body is JSON or XML. */
    static Http send(int port, String request, String accept, String body) {
        try {
            String[] words = request.split(" ");
            URI uri = URI.create("http://127.0.0.1:" + port + words[1]);
            var http = (HttpURLConnection) uri.toURL().openConnection();
            http.setReadTimeout(60_000);
            http.setRequestMethod(words[0]);
            http.setRequestProperty("Accept", accept);
            if (!body.isEmpty()) {
                http.setRequestProperty(
                        "Content-Type", body.startsWith("<") ? "application/xml" : JSON);
                http.setDoOutput(true);
                http.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
            }
            int status = http.getResponseCode();
            try (InputStream in = status < 400 ? http.getInputStream() : http.getErrorStream()) {
                byte[] bytes = in == null ? new byte[0] : in.readAllBytes();
                return new Http(status, new String(bytes, StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
