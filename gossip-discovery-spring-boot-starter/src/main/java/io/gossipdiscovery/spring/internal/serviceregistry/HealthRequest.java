package io.gossipdiscovery.spring.internal.serviceregistry;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.springframework.boot.json.JsonParseException;
import org.springframework.boot.json.JsonParserFactory;

/** One request of an application to its own web server. */
final class HealthRequest {
    /** How long the request waits for the connection, and then for each part of the answer. */
    private static final int TIMEOUT_MILLIS = 10_000;

    /** A longer body is cut off here. It then cannot be parsed, and so does not pass as Actuator's answer. */
    private static final int MAX_BODY_BYTES = 1 << 20;

    private HealthRequest() {}

    /** Returns the end of a sentence about a request that fails, such as "answers 404", or empty if it passes. Blocks. */
    static Optional<String> send(URI url) {
        try {
            HttpURLConnection http = (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
            http.setInstanceFollowRedirects(false);
            http.setConnectTimeout(TIMEOUT_MILLIS);
            http.setReadTimeout(TIMEOUT_MILLIS);
            http.setRequestProperty("Accept", "application/json, */*");
            if (http instanceof HttpsURLConnection https) {
                SSLContext tls = SSLContext.getInstance("TLS");
                tls.init(null, new TrustManager[] {new AnyServer()}, null);
                https.setSSLSocketFactory(tls.getSocketFactory());
                https.setHostnameVerifier((host, session) -> true);
            }
            try {
                int status = http.getResponseCode();
                return status / 100 == 2 || isOutOfService(http) ? Optional.empty() : Optional.of("answers " + status);
            } finally {
                http.disconnect();
            }
        } catch (IOException | GeneralSecurityException e) {
            return Optional.of("fails with " + e);
        }
    }

    /**
     * Actuator answers OUT_OF_SERVICE while the application is not ready. That answer must pass, because the
     * application becomes ready only after this check.
     */
    private static boolean isOutOfService(HttpURLConnection http) throws IOException {
        try (InputStream body = http.getErrorStream()) {
            String json = body == null ? "{}" : new String(body.readNBytes(MAX_BODY_BYTES), StandardCharsets.UTF_8);
            return "OUT_OF_SERVICE"
                    .equals(JsonParserFactory.getJsonParser().parseMap(json).get("status"));
        } catch (JsonParseException e) {
            return false;
        }
    }

    /**
     * Accepts any certificate, because an application may not trust its own, which seldom names its IP address. That is
     * safe here, because the check only asks whether the server answers.
     */
    private static final class AnyServer implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
