package io.gossipdiscovery.internal.report.answers;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.common.Hashes;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Where one node sends calls. Immutable.
 *
 * @param live the addresses of the members that the node considers alive or suspect
 */
public record NodeSelections(List<Address> live, ReportedCatalog catalog) {
    /**
     * Copies what a node knows.
     *
     * @param only the one service whose instances and selection to copy, or empty to copy all
     */
    public static NodeSelections of(List<Member> members, Catalog catalog, Optional<String> only) {
        return new NodeSelections(
                members.stream()
                        .filter(it -> it.status().isLive())
                        .map(it -> it.id().address())
                        .toList(),
                ReportedCatalog.of(catalog, only));
    }

    /** Returns a hash that is equal on all nodes that have the same instances and selections. */
    public long hash() {
        byte[] bytes = new ReadOnlyRequest.Selections(Optional.empty()).encodeResponse(only(catalog.listings()));
        return ByteBuffer.wrap(Hashes.sha256(bytes)).getLong();
    }

    /** Leaves out the members and the names of services, and also the instances if they have this hash. */
    NodeSelections unlessKnown(long hash) {
        return only(hash() == hash ? Map.of() : catalog.listings());
    }

    private NodeSelections only(Map<String, ReportedCatalog.Listing> listings) {
        return new NodeSelections(List.of(), new ReportedCatalog(0, List.of(), listings));
    }
}
