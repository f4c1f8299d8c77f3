package io.gossipdiscovery.bridge.internal.http;

import io.gossipdiscovery.bridge.internal.access.Tenant;
import io.gossipdiscovery.bridge.internal.access.Tokens;
import io.gossipdiscovery.bridge.internal.runtime.RateLimit;
import io.gossipdiscovery.internal.common.LruMap;
import io.netty.util.NetUtil;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * Decides whether an HTTP request is allowed on one of the bridge's ports, for example by checking
 * its access token.
 */
public final class AccessCheck {
    /** The check for a port that anyone may use without a token. */
    public static final AccessCheck OPEN = new AccessCheck(null, false);

    /** The check for a loopback port that requires no token. */
    public static final AccessCheck THIS_MACHINE = new AccessCheck(null, true);

    /**
     * The check for the port that other sites poll. It requires no token, because the request
     * handler authenticates each poll by decrypting its body with the link's key.
     */
    public static final AccessCheck KEY_IN_BODY = new AccessCheck(null, false);

    /**
     * How long a request is delayed if its IP address has sent too many wrong tokens. Together with
     * the limit on unauthenticated connections, this restricts an attacker to about 340 guesses per
     * second. A request is exempt if it carries a valid token that its address has used before.
     */
    static final Duration GUESS_DELAY = Duration.ofSeconds(3);

    private final @Nullable Tokens tokens;
    private final boolean checksHost;

    /**
     * Limits the wrong tokens from each client address to a burst of 20, and then one per second.
     * Beyond that limit, requests are delayed by {@link #GUESS_DELAY}.
     */
    private final RateLimit guesses = new RateLimit(1, 20);

    /**
     * The pairs of IP address and token that have recently authenticated, and are therefore exempt
     * from {@link #GUESS_DELAY}. Only tokens that are short enough to be guessed are recorded,
     * because a valid long token is never delayed.
     */
    private final Map<List<String>, Boolean> knownClients = new LruMap<>(4096);

    private AccessCheck(@Nullable Tokens tokens, boolean checksHost) {
        this.tokens = tokens;
        this.checksHost = checksHost;
    }

    public static AccessCheck of(Tokens tokens) {
        return new AccessCheck(tokens, false);
    }

    /**
     * Authenticates a request and returns the sender's identity. Must be called on the event loop.
     *
     * <p>Returns {@link Tenant#STRANGER} (unauthenticated) for health checks and for polls from
     * other sites. A poll is authenticated later, when its body is decrypted.
     *
     * @throws HttpStatusException if the client is not allowed to use the port
     */
    public Tenant admit(Request request, long nowNanos) {
        if (request.isHealthCheck()) {
            return Tenant.STRANGER;
        }
        // Reject requests from web pages. Browsers send an Origin header with every request that is
        // not GET or HEAD.
        if (request.head().headers().contains("Origin")) {
            throw new HttpStatusException(
                    403, "Web pages may not use this port: the request has an Origin header.");
        }
        // Check the Host header to prevent DNS rebinding: a web page whose name resolves to
        // 127.0.0.1 could send GET requests without an Origin header.
        if (checksHost && !isLocalName(request.header("Host"))) {
            throw new HttpStatusException(
                    403,
                    "Call this port as localhost or by its IP address, or give the bridge a token file.");
        }
        String address = Request.addressOf(request.connection());
        if (tokens == null) {
            return this == KEY_IN_BODY ? Tenant.STRANGER : Tenant.unrestricted(address);
        }
        String token = token(request);
        Tenant tenant = tokens.find(token);
        if (tenant == null) {
            guesses.spend(
                    address,
                    token.isEmpty() || guesses.isExceeded(address, nowNanos) ? 0 : 1,
                    nowNanos);
            throw new HttpStatusException(
                    401,
                    "Send a token of the bridge's token file: as the password in the URL, as X-Consul-Token or as Bearer.");
        }
        if (Tokens.isWeak(token)) {
            knownClients.put(List.of(address, tenant.credential()), true);
        }
        return tenant;
    }

    /**
     * Returns whether a request must wait for {@link #GUESS_DELAY}, because its address has sent
     * many wrong tokens. Requests are delayed rather than refused, because legitimate clients may
     * be behind the same proxy as an attacker.
     *
     * <p>If a correct token is short enough to be guessed, its first use is delayed too. Otherwise,
     * a quick response would reveal that the guess was right.
     */
    boolean mustDelay(Request request, long nowNanos) {
        String address = Request.addressOf(request.connection());
        String token = token(request);
        if (tokens == null || token.isEmpty() || !guesses.isExceeded(address, nowNanos)) {
            return false;
        }
        Tenant tenant = tokens.find(token);
        return tenant == null
                || Tokens.isWeak(token)
                        && !knownClients.containsKey(List.of(address, tenant.credential()));
    }

    /**
     * Returns whether at least one token permits registering all of these service names, or the
     * port requires no token.
     */
    public boolean mayAnyoneRegister(List<String> names) {
        return tokens == null
                || tokens.tenants().stream()
                        .anyMatch(it -> names.stream().allMatch(it.mayRegister()::matches));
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
