package io.gossipdiscovery.bridge.internal.http;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A fully received HTTP request. Its body is discarded, because the bridge is read-only.
 *
 * @param path the decoded segments of the path, without empty ones
 * @param query the decoded parameters. Never log them, because they may contain a token
 * @param executor runs further work for this request on the event loop. That work counts towards
 *     the client's share of the server's processing time
 * @param connection the channel on which the request arrived
 */
public record Request(
        HttpRequest head, List<String> path, Map<String, List<String>> query, Executor executor, Channel connection) {

    private static final Pattern HEALTH_PATH = Pattern.compile("health(/liveness|/readiness)?");

    /** Maximum number of segments in a path. A request with more is refused. */
    private static final int MAX_SEGMENTS = 32;

    /** Maximum number of parameters. A request with more is refused. */
    private static final int MAX_PARAMETERS = 128;

    /**
     * Parses the URL of a request.
     *
     * @throws HttpStatusException if the URL is malformed or has too many parts
     */
    public static Request of(HttpRequest head, Channel connection) {
        try {
            var uri = new QueryStringDecoder(head.uri(), StandardCharsets.UTF_8, true, Integer.MAX_VALUE, true);
            List<String> path = Arrays.stream(uri.rawPath().split("/"))
                    .filter(segment -> !segment.isEmpty())
                    .map(segment -> QueryStringDecoder.decodeComponent(segment.replace("+", "%2B")))
                    .toList();
            if (uri.parameters().values().stream().mapToInt(List::size).sum() > MAX_PARAMETERS) {
                throw new HttpStatusException(400, "The URL has more than " + MAX_PARAMETERS + " parameters.");
            }
            if (path.size() > MAX_SEGMENTS) {
                throw new HttpStatusException(400, "The path has more than " + MAX_SEGMENTS + " segments.");
            }
            return new Request(head, path, uri.parameters(), Runnable::run, connection);
        } catch (IllegalArgumentException e) {
            throw new HttpStatusException(400, "The URL has a % without two hexadecimal digits.");
        }
    }

    Request withExecutor(Executor executor) {
        return new Request(head, path, query, executor, connection);
    }

    /** Returns the IP address of a connection's client. */
    static String addressOf(Channel connection) {
        return connection.remoteAddress() instanceof InetSocketAddress it
                ? NetUtil.toAddressString(it.getAddress())
                : "local";
    }

    /**
     * Returns whether this is a request with which load balancers and Kubernetes check the agent.
     */
    public boolean isHealthCheck() {
        return HEALTH_PATH.matcher(String.join("/", path)).matches();
    }

    /**
     * Returns the HTTP method. HEAD is reported as GET, because the server omits the response body
     * on its own.
     */
    public String method() {
        return head.method().name().equals("HEAD") ? "GET" : head.method().name();
    }

    /** Returns all values of a header, joined by commas, or an empty string. */
    public String header(String name) {
        return String.join(",", head.headers().getAll(name));
    }

    /** Returns the first value of a parameter, or null. */
    public @Nullable String parameter(String name) {
        List<String> values = query.getOrDefault(name, List.of());
        return values.isEmpty() ? null : values.get(0);
    }

    /** Hides the headers and the parameters, which may have a token. */
    @Override
    public String toString() {
        return "Request " + method();
    }
}
