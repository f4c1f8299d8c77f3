package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the state of a link as a held instance of a reserved service. So it spreads as a small
 * change, in order with the imports, and outlives its node for as long as they do.
 */
public final class LinkRecords {
    static final String SERVICE = Limits.LINK_SERVICE;

    private LinkRecords() {}

    /** Returns whether a held instance with this key is the record of a link. */
    public static boolean isRecord(Instance.Key key) {
        return key.service().equalsIgnoreCase(SERVICE);
    }

    /** Returns the record. It replaces that of an earlier node at the same address. */
    public static Instance write(SiteLink link, Address node) {
        return Instance.of(SERVICE, link.site() + "@" + node, SERVICE, 0)
                .withMetadata(
                        Map.of(
                                "home", link.home(),
                                "site", link.site(),
                                "order", String.valueOf(link.order()),
                                "state", link.state().name(),
                                "since", String.valueOf(link.since().toEpochMilli()),
                                "rtt", String.valueOf(link.roundTrip().toMillis()),
                                "problem", link.problem()));
    }

    /** Returns empty if the record is invalid. A state of a later version counts as SILENT. */
    static Optional<SiteLink> read(Instance record) {
        Map<String, String> values = record.metadata();
        try {
            return Optional.of(
                    new SiteLink(
                            values.getOrDefault("home", ""),
                            values.getOrDefault("site", ""),
                            Integer.parseInt(values.getOrDefault("order", "")),
                            state(values.getOrDefault("state", "")),
                            Instant.ofEpochMilli(Long.parseLong(values.getOrDefault("since", ""))),
                            Duration.ofMillis(Integer.parseInt(values.getOrDefault("rtt", ""))),
                            values.getOrDefault("problem", "")));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static SiteLink.State state(String name) {
        for (SiteLink.State state : SiteLink.State.values()) {
            if (state.name().equals(name)) {
                return state;
            }
        }
        return SiteLink.State.SILENT;
    }
}
