package io.gossipdiscovery.sites.internal.link;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Decides which metadata may go from one site to another. Both ends of a link apply it. */
public final class SharedMetadata {
    private static final Pattern STAYS = Pattern.compile(
            String.join(
                    "|",
                    // This library's own entries, such as the id that identifies the same
                    // instance in gossip and in another
                    // registry.
                    "gossip[._-](?!probe$).*",
                    // Addresses and credentials that monitoring systems use.
                    "(management|prometheus|health|jmx)[._-].*",
                    "service-url|user|password|user[._-](name|password)",
                    // Consul and Traefik tags, which could make a proxy create routes for
                    // any host name.
                    "tag\\.\\d+|traefik[._-].*",
                    // The load balancer weight, which could attract a larger share of the
                    // calls.
                    "weight",
                    // Entries that would configure a gateway route or a gRPC client in the
                    // other site.
                    "(connect|response)-timeout|grpc_service_config"),
            Pattern.CASE_INSENSITIVE);

    private SharedMetadata() {}

    /**
     * Returns a copy of the metadata without the entries that must not cross a site boundary, such
     * as credentials and proxy routing rules.
     */
    public static Map<String, String> of(Map<String, String> metadata) {
        Map<String, String> shared = new HashMap<>(metadata);
        shared.keySet().removeIf(STAYS.asMatchPredicate());
        return shared;
    }
}
