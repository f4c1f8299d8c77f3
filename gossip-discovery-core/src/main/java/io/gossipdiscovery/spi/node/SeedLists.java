package io.gossipdiscovery.spi.node;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.seeds.Seeds;

import java.util.List;

/**
 * Reads seeds as a node does. Each method throws an {@link IllegalArgumentException} if a text is
 * not a valid seed, and none of them looks a name up.
 */
public final class SeedLists {
    private SeedLists() {}

    /**
     * Returns a source that combines the configured seeds with further sources. It is thread-safe.
     */
    public static SeedSource of(List<String> texts, List<SeedSource> more) {
        return Seeds.of(texts, more);
    }

    /** Checks the syntax of one seed. */
    public static void check(String text) {
        Seeds.parse(text);
    }

    /** Returns whether all seeds are IP addresses, which need no look-up. */
    public static boolean isLiteral(List<String> texts) {
        return Seeds.parse(texts).isLiteral();
    }
}
