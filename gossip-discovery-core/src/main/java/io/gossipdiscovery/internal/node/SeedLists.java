package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import io.gossipdiscovery.model.Address;

import java.util.List;

/**
 * Parses and resolves seeds by the same rules as a node. Each method throws an {@link
 * IllegalArgumentException} for an invalid seed. Only {@link #lookUp} performs DNS lookups.
 */
public final class SeedLists {
    private SeedLists() {}

    /**
     * Returns a source that combines the configured seeds with further sources. It is thread-safe.
     */
    public static SeedSource of(List<String> texts, List<SeedSource> more) {
        return Seeds.of(texts, more);
    }

    /** Looks seeds up, which blocks. Returns no address for a seed whose lookup fails. */
    public static List<Address> lookUp(List<String> texts) {
        return Seeds.lookUp(texts);
    }

    /** Checks the syntax of one seed. */
    public static void check(String text) {
        Seeds.parse(text);
    }

    /** Returns whether all seeds are IP addresses, which need no lookup. */
    public static boolean isLiteral(List<String> texts) {
        return Seeds.parse(texts).isLiteral();
    }
}
