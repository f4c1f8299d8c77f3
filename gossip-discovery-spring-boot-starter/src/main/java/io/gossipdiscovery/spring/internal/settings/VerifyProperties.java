package io.gossipdiscovery.spring.internal.settings;

import org.jspecify.annotations.Nullable;

/**
 * The check of certificates in load-balanced calls.
 *
 * @param bundle Name of an SSL bundle. If set, load-balanced calls use only TLS, trust the
 *     authorities of this bundle, and present its certificate. Also set 'security.verify.name'.
 * @param name URI or DNS name that the certificate of a called service must have, such as
 *     'spiffe://shop/{service}' or '{service}.shop.internal'. '{service}' stands for the name that
 *     the caller asked for, in lower case.
 */
public record VerifyProperties(@Nullable String bundle, @Nullable String name) {
    /** Prefix of these properties. */
    public static final String PREFIX = GossipDiscoveryProperties.PREFIX + ".security.verify";
}
