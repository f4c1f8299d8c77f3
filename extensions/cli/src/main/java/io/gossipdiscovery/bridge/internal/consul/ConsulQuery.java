package io.gossipdiscovery.bridge.internal.consul;

import io.gossipdiscovery.bridge.internal.http.HttpStatusException;
import io.gossipdiscovery.bridge.internal.http.Request;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The query parameters of a request to Consul's API.
 *
 * @param index the {@code X-Consul-Index} of the client's last response, or 0
 * @param maxWait how long a blocking query may wait for a change
 * @param tags the required tags, in lower case. An instance must have all of them
 */
record ConsulQuery(long index, Duration maxWait, Set<String> tags, boolean onlyPassing) {
    private static final Duration DEFAULT_WAIT = Duration.ofMinutes(5);

    /**
     * The maximum wait time of a blocking query, as in Consul. Longer requested times are reduced
     * to this value.
     */
    private static final Duration MAX_WAIT = Duration.ofMinutes(10);

    /**
     * Consul's filtering parameters, which the bridge rejects because it does not implement them.
     * Ignoring them would send calls to instances that the client has excluded. All other unknown
     * parameters are ignored.
     */
    private static final Set<String> UNSUPPORTED =
            Set.of("filter", "node-meta", "ns", "partition", "peer", "sameness-group");

    private static final Pattern TIME = Pattern.compile("(\\d{1,18}(?:\\.\\d{1,18})?)(ns|us|µs|ms|s|m|h)");
    private static final Map<String, Double> NANOS =
            Map.of("ns", 1.0, "us", 1e3, "µs", 1e3, "ms", 1e6, "s", 1e9, "m", 60e9, "h", 3600e9);

    /**
     * Parses the query parameters of a request, and throws an {@link HttpStatusException} if one is
     * invalid or unsupported.
     *
     * @param datacenter the only name that the parameter {@code dc} may have
     * @param more which of the filter parameters {@code tag} and {@code passing} the endpoint
     *     supports
     */
    static ConsulQuery of(Request request, String datacenter, Set<String> more) {
        if (!request.query().getOrDefault("dc", List.of()).stream()
                .allMatch(it -> it.isEmpty() || it.equalsIgnoreCase(datacenter))) {
            // Clients recognize this message of Consul.
            throw new HttpStatusException(500, "No path to datacenter");
        }
        request.query().forEach((name, values) -> values.forEach(it -> check(name, it)));
        for (String header : List.of("X-Consul-Namespace", "X-Consul-Partition")) {
            if (!request.header(header).isEmpty()) {
                throw new HttpStatusException(400, "This bridge does not support " + header + ": leave it out.");
            }
        }
        return new ConsulQuery(
                index(request.parameter("index")),
                maxWait(request.parameter("wait")),
                request.query().getOrDefault("tag", List.of()).stream()
                        .filter(tag -> !tag.isEmpty() && more.contains("tag"))
                        .map(tag -> tag.toLowerCase(Locale.ROOT))
                        .collect(Collectors.toSet()),
                more.contains("passing") && onlyPassing(request.parameter("passing")));
    }

    private static void check(String name, String value) {
        if (UNSUPPORTED.contains(name) && !value.isEmpty()) {
            throw new HttpStatusException(
                    400, "This bridge does not support the parameter '" + name + "': leave it out.");
        }
    }

    private static long index(@Nullable String text) {
        try {
            return text == null || text.isEmpty() ? 0 : Long.parseUnsignedLong(text);
        } catch (NumberFormatException e) {
            throw new HttpStatusException(400, "Invalid index: send the X-Consul-Index of the last answer.");
        }
    }

    /** Reads a duration as Go writes it, such as {@code 1m30s}. */
    static Duration maxWait(@Nullable String text) {
        if (text == null || text.equals("0")) {
            return DEFAULT_WAIT;
        }
        double nanos = 0;
        Matcher part = TIME.matcher(text);
        for (int at = 0; at < text.length(); at = part.end()) {
            if (!part.region(at, text.length()).lookingAt()) {
                throw new HttpStatusException(400, "Invalid wait time: write one such as 500ms, 30s or 5m.");
            }
            nanos += Double.parseDouble(part.group(1)) * NANOS.getOrDefault(part.group(2), 0.0);
        }
        return nanos == 0 ? DEFAULT_WAIT : Duration.ofNanos(Math.min((long) nanos, MAX_WAIT.toNanos()));
    }

    private static boolean onlyPassing(@Nullable String text) {
        return switch (text == null ? "false" : text.toLowerCase(Locale.ROOT)) {
            case "", "1", "t", "true" -> true;
            case "0", "f", "false" -> false;
            default -> throw new HttpStatusException(400, "Invalid value for ?passing: write true or false.");
        };
    }

    boolean matches(ConsulEntry entry) {
        return (!onlyPassing || entry.isPassing()) && tags.stream().allMatch(tag -> ConsulTags.has(entry.tags(), tag));
    }
}
