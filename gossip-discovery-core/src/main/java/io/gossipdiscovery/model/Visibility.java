package io.gossipdiscovery.model;

/**
 * How many other nodes know the latest metadata of this node. Counts only confirmed receipts.
 *
 * @param seen number of nodes that confirmed receiving the metadata
 * @param members number of other live nodes
 */
public record Visibility(int seen, int members) {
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
