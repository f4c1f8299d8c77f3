package io.gossipdiscovery.cli.internal.node;

import io.gossipdiscovery.model.Address;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/**
 * Checks the health of a service over HTTP, without keeping connections open or following
 * redirects.
 */
final class HttpHealthCheck {
    /**
     * The timeout for connecting and for each read, after which the check fails. It is generous, so
     * that a busy server is not reported as down.
     */
    private static final int TIMEOUT_MILLIS = 10_000;

    /**
     * The maximum number of response bytes to read. The body is not needed, but reading it lets the
     * checked program finish its response.
     */
    private static final int MAX_BODY_BYTES = 64 * 1024;

    private final String path;

    /**
     * Creates a health check without sending a request yet.
     *
     * @throws IllegalArgumentException if the path is invalid
     */
    HttpHealthCheck(String path) {
        if (!isPath(path)) {
            throw new IllegalArgumentException("--health is '" + path + "'. Write a path such as /healthz.");
        }
        this.path = path;
    }

    private static boolean isPath(String text) {
        try {
            return text.startsWith("/") && new URI(text).getAuthority() == null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /** Sends one request, and returns why the server is unhealthy, or empty if it is healthy. */
    Optional<String> failure(Address server) {
        try {
            int status = ask(URI.create("http://" + server + path));
            return status / 100 == 2 ? Optional.empty() : Optional.of(path + " answers " + status);
        } catch (IOException e) {
            return Optional.of(path + " does not answer (" + e.getMessage() + ")");
        }
    }

    private static int ask(URI uri) throws IOException {
        HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        http.setConnectTimeout(TIMEOUT_MILLIS);
        http.setReadTimeout(TIMEOUT_MILLIS);
        http.setInstanceFollowRedirects(false);
        http.setRequestProperty("Accept", "*/*");
        http.setRequestProperty("Connection", "close");
        http.setRequestProperty("User-Agent", "gossip-agent");
        try {
            int status = http.getResponseCode();
            InputStream body = status < 400 ? http.getInputStream() : http.getErrorStream();
            if (body != null) {
                body.readNBytes(MAX_BODY_BYTES);
            }
            return status;
        } finally {
            http.disconnect();
        }
    }
}
