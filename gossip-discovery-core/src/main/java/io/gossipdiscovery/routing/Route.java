package io.gossipdiscovery.routing;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.Instance;

import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * The instances of a service that get calls, and the reason for each one that is left out.
 * Immutable. A {@link Router} returns the same object while nothing changes.
 */
public final class Route {
    static final Route EMPTY = new Route(List.of(), Map.of(), false);

    private final List<CatalogEntry> entries;
    private final List<Instance> instances;
    private final Map<CatalogEntry, Reason> leftOut;
    private final boolean isFallback;
    private final List<CatalogEntry> needed;

    Route(List<CatalogEntry> entries, Map<CatalogEntry, Reason> leftOut, boolean isFallback) {
        this.entries = List.copyOf(entries);
        this.instances = entries.stream().map(CatalogEntry::instance).toList();
        this.leftOut = Collections.unmodifiableMap(leftOut);
        this.isFallback = isFallback;
        List<CatalogEntry> ejected =
                leftOut.keySet().stream().filter(it -> leftOut.get(it) == Reason.EJECTED).toList();
        int avoided = ejected.size() + Collections.frequency(leftOut.values(), Reason.FLAPPING);
        this.needed = isFallback || avoided > entries.size() ? ejected : List.of();
    }

    /** Why an instance gets no calls. Later versions may add reasons. */
    public enum Reason {
        /** A filter of the caller rejects the instance. */
        FILTERED("a filter of this application excludes it"),
        /** The status of the instance is neither {@code UP} nor {@code DRAINING}. */
        NOT_UP("it does not accept calls"),
        /** The instance has no port. */
        NO_PORT("it has no port"),
        /** The node of the instance has failed and come back several times. */
        FLAPPING("it has failed and come back several times"),
        /** The node of the instance does not reply. */
        SUSPECT("its node does not reply"),
        /** The instance is about to stop. */
        DRAINING("it is about to stop"),
        /** A call has just failed, and the caller does not know yet whose fault that was. */
        CALL_FAILED("a call to it has just failed"),
        /** The node of the instance is dead because it did not reply. It is only a last resort. */
        LOST("its node was declared dead"),
        /** The caller could not connect to the instance. */
        EJECTED("this application could not connect to it");

        private final String text;

        Reason(String text) {
            this.text = text;
        }

        /** Returns the reason in English for people, such as "it is about to stop". */
        public String text() {
            return text;
        }
    }

    /** Returns the instances to call, in the order of the catalog. Empty if there is none. */
    public List<Instance> instances() {
        return instances;
    }

    /** Returns the same as {@link #instances}, with the node of each instance. */
    public List<CatalogEntry> entries() {
        return entries;
    }

    /** Returns each other live or lost instance of the service, and why it gets no calls. */
    public Map<CatalogEntry, Reason> leftOut() {
        return leftOut;
    }

    /**
     * Returns whether the instances are called only because there are no better ones. They are then
     * suspect, draining, lost, or have failed.
     */
    public boolean isFallback() {
        return isFallback;
    }

    /** Returns the ejected instances if the service lacks them: it has too few good ones. */
    List<CatalogEntry> needed() {
        return needed;
    }

    @Override
    public String toString() {
        return instances.stream().map(Instance::name).toList().toString();
    }
}
