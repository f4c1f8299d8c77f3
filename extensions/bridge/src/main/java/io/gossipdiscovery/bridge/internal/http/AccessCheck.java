package io.gossipdiscovery.bridge.internal.http;

import io.gossipdiscovery.bridge.internal.access.ServicePatterns;
import io.gossipdiscovery.bridge.internal.access.Tokens;
import io.netty.util.NetUtil;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Decides whether a port accepts a request. */
public final class AccessCheck {
    /** For a port that everybody who reaches it may use. */
    public static final AccessCheck OPEN = new AccessCheck(null, false);

    /** For a port on loopback without tokens. */
    public static final AccessCheck THIS_MACHINE = new AccessCheck(null, true);

    /** For the port of links. Its handler refuses each POST that lacks the key of a link. */
    public static final AccessCheck KEY_IN_BODY = new AccessCheck(null, false);

    private final @Nullable Tokens tokens;
    private final boolean checksHost;

    private AccessCheck(@Nullable Tokens tokens, boolean checksHost) {
        this.tokens = tokens;
        this.checksHost = checksHost;
    }

    public static AccessCheck of(Tokens tokens) {
        return new AccessCheck(tokens, false);
    }

    /**
     * Returns the services that the client may register. Throws a {@link Refusal} unless it may
     * read.
     */
    public ServicePatterns admit(Request request) {
        // Browsers send this header with every request that is not GET or HEAD.
        if (request.head().headers().contains("Origin")) {
            throw new Refusal(
                    403, "Web pages may not use this port: the request has an Origin header.");
        }
        // A page whose own name leads to 127.0.0.1 could read without that header (DNS rebinding).
        if (checksHost && !isLocalName(request.header("Host"))) {
            throw new Refusal(
                    403,
                    "Call this port as localhost or by its IP address, or give the bridge a token file.");
        }
        if (tokens == null) {
            return ServicePatterns.ALL;
        }
        ServicePatterns rights = tokens.find(token(request));
        if (rights == null) {
            throw new Refusal(
                    401,
                    "Send a token of the bridge's token file: as the password in the URL, as X-Consul-Token or as Bearer.");
        }
        return rights;
    }

    /** Returns whether the client is known to be no stranger before the handler has run. */
    boolean knowsClient() {
        return this != KEY_IN_BODY;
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
