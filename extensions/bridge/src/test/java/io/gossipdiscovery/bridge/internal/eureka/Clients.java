package io.gossipdiscovery.bridge.internal.eureka;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import io.gossipdiscovery.bridge.internal.Bridge;
import io.gossipdiscovery.bridge.internal.config.Api;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.zip.GZIPInputStream;

/** Sends what Eureka's clients send. */
final class Clients {
    private Clients() {}

    record Answer(int status, String body, boolean wasGzipped) {
        JsonObject json(String root) {
            return JsonParser.parseString(body).getAsJsonObject().getAsJsonObject(root);
        }
    }

    /** Returns the registration of a Spring application with the default settings. */
    static JsonObject spring(String app, String id, String host, int port) {
        return JsonParser.parseString(
                        """
                        {"instanceId": "%2$s", "app": "%5$s", "hostName": "%3$s", "ipAddr": "10.120.130.140",
                         "status": "UP", "overriddenStatus": "UNKNOWN",
                         "port": {"$": %4$d, "@enabled": "true"}, "securePort": {"$": 443, "@enabled": "false"},
                         "countryId": 1,
                         "dataCenterInfo": {"@class": "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo", "name": "MyOwn"},
                         "leaseInfo": {"renewalIntervalInSecs": 30, "durationInSecs": 90, "registrationTimestamp": 0,
                                       "lastRenewalTimestamp": 0, "evictionTimestamp": 0, "serviceUpTimestamp": 0},
                         "metadata": {"management.port": "%4$d"},
                         "homePageUrl": "http://%3$s:%4$d/",
                         "statusPageUrl": "http://%3$s:%4$d/actuator/info",
                         "healthCheckUrl": "http://%3$s:%4$d/actuator/health",
                         "vipAddress": "%1$s", "secureVipAddress": "%1$s", "isCoordinatingDiscoveryServer": "false",
                         "lastUpdatedTimestamp": "1767225600000", "lastDirtyTimestamp": "1767225600000", "actionType": "ADDED"}
                        """
                                .formatted(app, id, host, port, app.toUpperCase(Locale.ROOT)))
                .getAsJsonObject();
    }

    static String body(JsonObject instance) {
        return "{\"instance\":" + instance + "}";
    }

    static URI uri(Bridge bridge) {
        return URI.create(
                "http://127.0.0.1:" + bridge.addresses().get(Api.EUREKA).getPort() + "/eureka/");
    }

    /**
     * Sends a request that accepts JSON.
     *
     * @param request a method and a path, such as {@code GET apps}
     * @param headers names and values
     */
    static Answer send(Bridge bridge, String request, String body, String... headers) {
        try {
            String[] words = request.split(" ");
            var http = (HttpURLConnection) uri(bridge).resolve(words[1]).toURL().openConnection();
            http.setRequestMethod(words[0]);
            http.setRequestProperty("Accept", "application/json");
            http.setRequestProperty("Content-Type", "application/json");
            for (int i = 0; i < headers.length; i += 2) {
                http.setRequestProperty(headers[i], headers[i + 1]);
            }
            if (!body.isEmpty()) {
                http.setDoOutput(true);
                http.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
            }
            int status = http.getResponseCode();
            boolean isGzipped = "gzip".equals(http.getContentEncoding());
            try (InputStream in = status < 400 ? http.getInputStream() : http.getErrorStream()) {
                byte[] bytes =
                        in == null
                                ? new byte[0]
                                : (isGzipped ? new GZIPInputStream(in) : in).readAllBytes();
                return new Answer(status, new String(bytes, StandardCharsets.UTF_8), isGzipped);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
