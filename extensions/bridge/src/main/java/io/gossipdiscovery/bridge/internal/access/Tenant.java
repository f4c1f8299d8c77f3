package io.gossipdiscovery.bridge.internal.access;

/**
 * The identity and the permissions of an HTTP client. Clients that use the same token count as one
 * tenant, and the bridge's limits are shared fairly among the tenants.
 *
 * @param name a label for the token that does not reveal it, or the client's IP address if the port
 *     requires no token
 * @param credential the hash of the token, or an empty string if there is no token. Two tokens may
 *     have the same name, but not the same hash. The hash never leaves the bridge
 * @param mayRegister the services that the client may register and change
 * @param maySetTags whether the client's instances may have Consul tags. Proxies create routes from
 *     tags, so this permission lets a client attract the requests for any host and path
 */
public record Tenant(
        String name, String credential, ServicePatterns mayRegister, boolean maySetTags) {

    /** A client that has not been identified. */
    public static final Tenant STRANGER = new Tenant("stranger", "", ServicePatterns.NONE, false);

    static final String TOKEN_PREFIX = "token-";

    /**
     * Returns the identity of a client on a port that requires no token. Such a client is
     * identified by its address and has all permissions.
     */
    public static Tenant unrestricted(String address) {
        return new Tenant(address, "", ServicePatterns.ALL, true);
    }

    /** Returns whether a tenant name identifies a token rather than an IP address. */
    public static boolean isToken(String name) {
        return name.startsWith(TOKEN_PREFIX);
    }
}
