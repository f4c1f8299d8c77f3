package io.gossipdiscovery.bridge.internal.http;

import io.gossipdiscovery.bridge.internal.access.ServicePatterns;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.QueryStringDecoder;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * A complete request.
 *
 * @param path the decoded segments of the path, without empty ones
 * @param query the decoded parameters. Never log them: they may have a token
 * @param mayRegister the services that the client may register and change
 * @param connection stays open after the answer, if the client keeps it
 */
public record Request(
        HttpRequest head,
        List<String> path,
        Map<String, List<String>> query,
        byte[] body,
        ServicePatterns mayRegister,
        Channel connection) {

    /** Maximum number of parameters. A request with more is refused. */
    private static final int MAX_PARAMETERS = 128;

    /** Returns a request without body and rights, or throws a {@link Refusal}. */
    public static Request of(HttpRequest head, Channel connection) {
        try {
            var uri =
                    new QueryStringDecoder(
                            head.uri(), StandardCharsets.UTF_8, true, Integer.MAX_VALUE, true);
            List<String> path =
                    Arrays.stream(uri.rawPath().split("/"))
                            .filter(segment -> !segment.isEmpty())
                            .map(
                                    segment ->
                                            QueryStringDecoder.decodeComponent(
                                                    segment.replace("+", "%2B")))
                            .toList();
            if (uri.parameters().values().stream().mapToInt(List::size).sum() > MAX_PARAMETERS) {
                throw new Refusal(400, "The URL has more than " + MAX_PARAMETERS + " parameters.");
            }
            return new Request(
                    head, path, uri.parameters(), new byte[0], ServicePatterns.NONE, connection);
        } catch (IllegalArgumentException e) {
            throw new Refusal(400, "The URL has a % without two hexadecimal digits.");
        }
    }

    public Request with(byte[] body, ServicePatterns mayRegister) {
        return new Request(head, path, query, body, mayRegister, connection);
    }

    /** Returns the method. For HEAD it is GET, because the server leaves out the body. */
    public String method() {
        return head.method().name().equals("HEAD") ? "GET" : head.method().name();
    }

    /** Returns all values of a header, joined by commas, or an empty text. */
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
