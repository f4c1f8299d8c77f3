package io.gossipdiscovery.internal.calls;

import io.gossipdiscovery.catalog.CatalogEntry;

/** An instance that is up, but has long left this application's calls unanswered. */
public record Unresponsive(CatalogEntry entry, Failure failure) {
    /** How the calls fail. The names are values of a metric's label. */
    public enum Failure {
        CONNECTION,
        HANDSHAKE,
        /** The calls time out, break off, are cancelled or still wait. */
        TIMEOUT
    }
}
