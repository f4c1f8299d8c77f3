package io.gossipdiscovery.internal.report.answers;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import java.util.List;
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
}
