package io.gossipdiscovery.model;

import io.gossipdiscovery.annotation.UnstableApi;

/**
 * How many other nodes know the latest metadata of this node. Counts only confirmed receipts.
 *
 * @param seen number of nodes that confirmed receiving the metadata
 * @param members number of other live nodes
 * @since 0.1.0
 */
@UnstableApi
public record Visibility(int seen, int members) {
    /**
     * Checks the values.
     *
     * @throws IllegalArgumentException if a number is negative
     */
    public Visibility {
        if (seen < 0 || members < 0) {
            throw new IllegalArgumentException("a number of nodes is negative: " + seen + " of " + members);
        }
    }

    /** Returns whether at least this fraction (0 to 1) of the peers confirmed the metadata. */
    public boolean reaches(double fraction) {
        // The tolerance absorbs floating-point rounding errors in the product.
        return seen >= fraction * members - 1e-9;
    }

    @Override
    public String toString() {
        return seen + " of " + members;
    }
}
