package io.gossipdiscovery.bridge.internal.access;

/**
 * The client to which a request is attributed. Each party has its own share of every limit.
 *
 * @param name identifies a token without revealing it, or is the client's IP address on a port
 *     without tokens
 * @param credential the hash of the token, or an empty string. Unlike the name, it differs between
 *     weak tokens with the same rights, and never leaves the bridge
 * @param mayRegister the services that the client may register and change
 * @param maySetTags whether its instances may have Consul tags, from which proxies create routes
 *     for any host and path
 */
public record Party(
        String name, String credential, ServicePatterns mayRegister, boolean maySetTags) {

    /** A client that has not been identified. */
    public static final Party STRANGER = new Party("stranger", "", ServicePatterns.NONE, false);

    static final String TOKEN_PREFIX = "token-";

    /** Returns the client of a port that asks for no token. */
    public static Party unrestricted(String address) {
        return new Party(address, "", ServicePatterns.ALL, true);
    }

    /** Returns whether a party name identifies a token rather than an IP address. */
    public static boolean isToken(String name) {
        return name.startsWith(TOKEN_PREFIX);
    }
}
