package io.gossipdiscovery.routing;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.NodeId;

import org.jspecify.annotations.Nullable;

/**
 * Tells apart the processes that have run at one address. A held instance counts as a new process
 * after each change, but not if another node takes it over.
 */
record ProcessId(@Nullable NodeId node, long claim) {
    static ProcessId of(CatalogEntry entry) {
        return entry.hold().isPresent()
                ? new ProcessId(null, entry.hold().get().claim())
                : new ProcessId(entry.node(), 0);
    }
}
