package io.gossipdiscovery.cli.internal.node;

import io.gossipdiscovery.model.Address;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;

import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Checks the health of the child program over HTTP, without keeping connections open or following
 * redirects.
 */
final class HttpHealthCheck {
    /**
     * The timeout of a health check. It is generous, so that a busy server is not reported as down.
     */
    static final int ANSWER_MILLIS = 10_000;

    /**
     * The maximum number of response bytes to read. The body is not needed, but reading it lets the
     * checked program finish its response.
     */
    private static final int MAX_BODY_BYTES = 64 * 1024;

    private final URI uri;

    /**
     * Creates a health check without sending a request yet.
     *
     * @throws IllegalArgumentException if the path is invalid
     */
    HttpHealthCheck(Address server, boolean isSecure, String path) {
        if (!path.startsWith("/")) {
            throw new IllegalArgumentException(
                    "--health is '" + path + "'. Write a path such as /healthz.");
        }
        uri = URI.create((isSecure ? "https://" : "http://") + server + path);
    }

    /** Returns the HTTP status of the answer. */
    int ask() throws IOException {
        HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        if (http instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(AnyCertificate.SOCKETS);
            https.setHostnameVerifier((host, session) -> true);
        }
        http.setConnectTimeout(ANSWER_MILLIS);
        http.setReadTimeout(ANSWER_MILLIS);
        http.setInstanceFollowRedirects(false);
        http.setRequestProperty("Accept", "*/*");
        http.setRequestProperty("Connection", "close");
        http.setRequestProperty("User-Agent", "gossip-run");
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

    @Override
    public String toString() {
        return uri.getPath();
    }

    /**
     * Accepts any certificate. This is safe because the server is our own child process and the
     * request contains no secret.
     */
    private static final class AnyCertificate implements X509TrustManager {
        static final SSLSocketFactory SOCKETS = sockets();

        private static SSLSocketFactory sockets() {
            try {
                SSLContext tls = SSLContext.getInstance("TLS");
                tls.init(null, new TrustManager[] {new AnyCertificate()}, null);
                return tls.getSocketFactory();
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("Every JDK has TLS", e);
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
