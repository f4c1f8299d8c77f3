package io.gossipdiscovery.bridge.internal.eureka;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;

import io.gossipdiscovery.bridge.internal.registry.InstanceQuota;
import io.gossipdiscovery.internal.common.TextSanitizer;
import io.gossipdiscovery.model.Instance;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.zip.GZIPInputStream;

/** Reads the instances of a Eureka server. Blocks. */
record EurekaServerClient(URI uri) {
    /** The user agent by which a bridge recognizes a request from another bridge. */
    static final String USER_AGENT = "gossip-discovery-bridge";

    /** Maximum time to connect, and between two parts of the answer. */
    private static final int TIMEOUT_MILLIS = 5000;

    /** Maximum size in bytes of the decompressed response. A larger response fails the request. */
    private static final int MAX_BYTES = 16 << 20;

    /**
     * Maximum size of one instance in the response, because its parsed JSON tree needs far more
     * memory. A larger instance fails the request.
     */
    private static final int MAX_INSTANCE_BYTES = 256 << 10;

    /**
     * Maximum number of error messages about invalid instances to collect from one response.
     * Further messages are dropped.
     */
    private static final int MAX_PROBLEMS = 200;

    static final String NO_ROOM = "some instances do not fit into the bridge";

    /**
     * The registrations read from a Eureka server.
     *
     * @param instances the valid registrations, converted to catalog instances
     * @param problems the reasons why the remaining registrations were rejected
     */
    record Copy(List<Instance> instances, Set<String> problems) {}

    @FunctionalInterface
    private interface Reading {
        void run() throws IOException;
    }

    Copy read() throws IOException {
        String base = toString().replaceFirst("/+$", "");
        var http = (HttpURLConnection) URI.create(base + "/apps/").toURL().openConnection();
        try {
            http.setConnectTimeout(TIMEOUT_MILLIS);
            http.setReadTimeout(TIMEOUT_MILLIS);
            http.setInstanceFollowRedirects(false);
            http.setRequestProperty("Accept", "application/json");
            http.setRequestProperty("Accept-Encoding", "gzip");
            http.setRequestProperty("User-Agent", USER_AGENT);
            if (uri.getUserInfo() != null) {
                byte[] user = uri.getUserInfo().getBytes(StandardCharsets.UTF_8);
                http.setRequestProperty(
                        "Authorization", "Basic " + Base64.getEncoder().encodeToString(user));
            }
            int status = http.getResponseCode();
            if (status != 200) {
                throw new IOException(status == 204 ? "it is a bridge" : "status " + status);
            }
            boolean isGzipped = "gzip".equals(http.getContentEncoding());
            try (InputStream raw = http.getInputStream();
                    InputStream in = isGzipped ? new GZIPInputStream(raw) : raw) {
                return parse(new LimitedInput(in));
            }
        } finally {
            http.disconnect();
        }
    }

    /**
     * Parses the response one instance at a time, because a JSON tree of the whole list would need
     * too much memory.
     */
    private static Copy parse(LimitedInput body) throws IOException {
        Copy copy = new Copy(new ArrayList<>(), new TreeSet<>());
        DoubleAdder size = new DoubleAdder();
        try (JsonReader in = new JsonReader(new InputStreamReader(body, StandardCharsets.UTF_8))) {
            Reading instance =
                    () -> {
                        add(JsonParser.parseReader(in).getAsJsonObject(), copy, size);
                        body.instanceEnded();
                    };
            Reading application = () -> each(in, "instance", instance);
            if (each(in, "applications", () -> each(in, "application", application))) {
                return copy;
            }
        } catch (IOException | JsonParseException | IllegalStateException e) {
            // Fall through to the exception below, which covers every kind of invalid response.
        }
        throw new IOException(
                "its answer is not Eureka's list in JSON, or has more than 16 MiB, or more than 256 KiB for one instance");
    }

    /**
     * Reads each element of the named field of a JSON object, and returns whether the field exists.
     * A single element may appear without an array.
     */
    private static boolean each(JsonReader in, String name, Reading element) throws IOException {
        boolean isFound = false;
        in.beginObject();
        while (in.hasNext()) {
            if (!in.nextName().equals(name)) {
                in.skipValue();
                continue;
            }
            isFound = true;
            if (in.peek() == JsonToken.BEGIN_ARRAY) {
                in.beginArray();
                while (in.hasNext()) {
                    element.run();
                }
                in.endArray();
            } else {
                element.run();
            }
        }
        in.endObject();
        return isFound;
    }

    private static void add(JsonObject json, Copy copy, DoubleAdder size) {
        try {
            Instance instance = RegistrationReader.read(json).pack();
            size.add(InstanceQuota.sizeOf(instance));
            if (size.sum() <= InstanceQuota.TOTAL) {
                copy.instances.add(instance);
            } else {
                copy.problems.add(NO_ROOM);
            }
        } catch (IllegalArgumentException e) {
            if (copy.problems.size() < MAX_PROBLEMS) {
                String app =
                        json.get("app") instanceof JsonPrimitive name ? name.getAsString() : "?";
                copy.problems.add(TextSanitizer.of(app) + ": " + e.getMessage());
            }
        }
    }

    /**
     * A stream for reading a Eureka server's list of instances. It throws if the whole response or
     * a single instance in it is too large, for example because the response is a compression bomb.
     */
    private static final class LimitedInput extends FilterInputStream {
        private long position;
        private long limit = MAX_INSTANCE_BYTES;

        LimitedInput(InputStream in) {
            super(in);
        }

        void instanceEnded() {
            limit = Math.min(MAX_BYTES, position + MAX_INSTANCE_BYTES);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int count = super.read(bytes, offset, length);
            position += Math.max(0, count);
            if (position > limit) {
                throw new IOException("too long");
            }
            return count;
        }
    }

    /** Returns the URL without the password. */
    @Override
    public String toString() {
        String port = uri.getPort() < 0 ? "" : ":" + uri.getPort();
        return uri.getScheme() + "://" + uri.getHost() + port + uri.getRawPath();
    }
}
