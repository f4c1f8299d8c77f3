package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Shows where this module's load balancer actually sends calls. */
final class BalancedSelection {
    private BalancedSelection() {}

    /**
     * Returns a copy of a selection that leaves out the instances that are ejected, or whose calls fail.
     *
     * @param inUse the addresses to which the load balancer sends calls
     */
    static Selection of(Selection selection, Set<Target> ejected, Set<Target> inUse) {
        Map<CatalogEntry, InstanceState> leftOut = new LinkedHashMap<>(selection.leftOut());
        List<CatalogEntry> called = new ArrayList<>();
        boolean hasOnlyLastResorts = true;
        for (Candidate<CatalogEntry> it : selection.candidates()) {
            CatalogEntry entry = it.instance();
            Target target = Target.of(entry.instance());
            boolean isLastResort = it.priority() == Priority.LAST_RESORT;
            if (inUse.contains(target)) {
                called.add(entry);
                leftOut.remove(entry);
                hasOnlyLastResorts &= isLastResort || ejected.contains(target);
            } else if (ejected.contains(target)) {
                leftOut.put(entry, InstanceState.EJECTED);
            } else {
                leftOut.putIfAbsent(entry, isLastResort ? entry.state() : InstanceState.FAILING);
            }
        }
        return new Selection(selection.candidates(), called, leftOut, hasOnlyLastResorts && !called.isEmpty());
    }
}
