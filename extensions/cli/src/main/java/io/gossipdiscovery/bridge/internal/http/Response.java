package io.gossipdiscovery.bridge.internal.http;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/** An HTTP response. It can be shared between requests as long as the body is not modified. */
public record Response(int status, Map<String, String> headers, byte[] body) {

    public static Response text(int status, String sentence) {
        byte[] body = (sentence + "\n").getBytes(StandardCharsets.UTF_8);
        return new Response(status, Map.of("Content-Type", "text/plain; charset=utf-8"), body);
    }

    public static Response ok(String contentType, byte[] body) {
        return new Response(200, Map.of("Content-Type", contentType), body);
    }

    public static Response json(String json) {
        return ok("application/json", json.getBytes(StandardCharsets.UTF_8));
    }

    public Response withHeader(String name, String value) {
        Map<String, String> all = new LinkedHashMap<>(headers);
        all.put(name, value);
        return new Response(status, all, body);
    }
}
