package io.gossipdiscovery.bridge.internal.http;

import io.gossipdiscovery.bridge.internal.access.Tokens;
import io.netty.util.NetUtil;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an HTTP request is allowed on one of the bridge's ports, for example by checking
 * its access token.
 */
public record AccessCheck(@Nullable Tokens tokens, boolean checksHost) {
    /** The check for a port that anyone may use without a token. */
    public static final AccessCheck OPEN = new AccessCheck(null, false);

    /** The check for a loopback port that requires no token. */
    public static final AccessCheck THIS_MACHINE = new AccessCheck(null, true);

    public static AccessCheck of(Tokens tokens) {
        return new AccessCheck(tokens, false);
    }

    /**
     * Authenticates a request and returns its tenant, which is the name under which the client's
     * share of the limits is counted. Clients with the same token are one tenant. Without tokens,
     * each IP address is one.
     *
     * <p>Returns null for health checks, which need no token.
     *
     * @throws HttpStatusException if the client is not allowed to use the port
     */
    @Nullable
    String admit(Request request) {
        if (request.isHealthCheck()) {
            return null;
        }
        // Reject requests from web pages. Browsers send an Origin header with every request that is
        // not GET or HEAD.
        if (request.head().headers().contains("Origin")) {
            throw new HttpStatusException(403, "Web pages may not use this port: the request has an Origin header.");
        }
        // Check the Host header to prevent DNS rebinding: a web page whose name resolves to
        // 127.0.0.1 could send GET requests without an Origin header.
        if (checksHost && !isLocalName(request.header("Host"))) {
            throw new HttpStatusException(
                    403, "Call this port as localhost or by its IP address, or give the bridge a token file.");
        }
        if (tokens == null) {
            return Request.addressOf(request.connection());
        }
        String tenant = tokens.find(token(request));
        if (tenant == null) {
            throw new HttpStatusException(
                    401,
                    "Send a token of the bridge's token file: as the password in the URL, as X-Consul-Token or as Bearer.");
        }
        return tenant;
    }

    private static boolean isLocalName(String hostAndPort) {
        String host = hostAndPort.replaceFirst(":\\d+$", "");
        return host.isEmpty()
                || host.equalsIgnoreCase("localhost")
                || NetUtil.isValidIpV4Address(host)
                || NetUtil.isValidIpV6Address(host);
    }

    private static String token(Request request) {
        String[] authorization = request.header("Authorization").split(" +", 2);
        if (!request.header("X-Consul-Token").isEmpty()) {
            return request.header("X-Consul-Token");
        }
        if (authorization.length == 2 && authorization[0].equalsIgnoreCase("Bearer")) {
            return authorization[1];
        }
        if (authorization.length == 2 && authorization[0].equalsIgnoreCase("Basic")) {
            return password(authorization[1]);
        }
        if (authorization.length == 1 && !authorization[0].isEmpty()) {
            // Accept a token without "Bearer" in front, which is how older Prometheus versions send
            // it for HTTP service discovery.
            return authorization[0];
        }
        String parameter = request.parameter("token");
        return parameter == null ? "" : parameter;
    }

    private static String password(String base64) {
        try {
            String both = new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
            return both.substring(both.indexOf(':') + 1);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}
