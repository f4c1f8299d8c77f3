package io.gossipdiscovery.routing;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.Instance;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The instances of a service that get calls, and the reason for each one that is left out.
 * Immutable. A {@link Router} returns the same object while nothing changes.
 */
public final class Route {
    static final Route EMPTY =
            new Route(List.of(), Map.of(), Map.of(), false, Optional.empty(), false);

    /** Maximum number of ejected instances of other sites that are checked. The others wait. */
    private static final int MAX_REMOTE_CHECKS = 4;

    private final List<CatalogEntry> entries;
    private final List<Instance> instances;
    private final Map<CatalogEntry, Reason> leftOut;
    private final Map<CatalogEntry, Reason> remoteLeftOut;
    private final boolean isFallback;
    private final Optional<FailOver> failOver;
    private final List<CatalogEntry> needed;

    /** The last argument says whether fewer instances get calls than the service needs. */
    Route(
            List<CatalogEntry> entries,
            Map<CatalogEntry, Reason> leftOut,
            Map<CatalogEntry, Reason> remoteLeftOut,
            boolean isFallback,
            Optional<FailOver> failOver,
            boolean isShort) {
        this.entries = List.copyOf(entries);
        this.instances = entries.stream().map(CatalogEntry::instance).toList();
        this.leftOut = Collections.unmodifiableMap(leftOut);
        this.remoteLeftOut = Collections.unmodifiableMap(remoteLeftOut);
        this.isFallback = isFallback;
        this.failOver = failOver;
        List<CatalogEntry> ejected = ejected(leftOut).filter(it -> it.site().isEmpty()).toList();
        int avoided = ejected.size() + Collections.frequency(leftOut.values(), Reason.FLAPPING);
        boolean lacksSome = isFallback || isShort || failOver.isPresent();
        Stream<CatalogEntry> ofOtherSites =
                Stream.concat(
                        ejected(leftOut).filter(it -> it.site().isPresent()),
                        lacksSome ? ejected(remoteLeftOut) : Stream.empty());
        needed =
                Stream.concat(
                                lacksSome || avoided > entries.size()
                                        ? ejected.stream()
                                        : Stream.empty(),
                                ofOtherSites.limit(MAX_REMOTE_CHECKS))
                        .toList();
    }

    private static Stream<CatalogEntry> ejected(Map<CatalogEntry, Reason> leftOut) {
        return leftOut.keySet().stream().filter(it -> leftOut.get(it) == Reason.EJECTED);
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
        EJECTED("this application could not connect to it"),
        /** The instance runs in another site, which is not linked now. It is only a last resort. */
        SITE_SILENT("its site is silent"),
        /** The instance runs in another site, and the service has enough nearer ones. */
        STANDBY("it runs in another site, and is not needed now");

        private final String text;

        Reason(String text) {
            this.text = text;
        }

        /** Returns the reason in English for people, such as "it is about to stop". */
        public String text() {
            return text;
        }
    }

    /**
     * Returns the instances to call, in the order of the catalog. Empty if there is none. Each
     * should get an equal part of the calls, so the ingress of another site may be listed several
     * times, with different ids.
     */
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
     * Returns each {@linkplain Catalog#remote remote} instance that gets no calls, and why. {@link
     * #leftOut} does not have them.
     */
    public Map<CatalogEntry, Reason> remoteLeftOut() {
        return remoteLeftOut;
    }

    /** Returns which calls go to {@linkplain Catalog#remote remote} instances. Empty if none do. */
    public Optional<FailOver> failOver() {
        return failOver;
    }

    /**
     * Returns whether the instances are called only because there are no better ones. They are then
     * suspect, draining, lost, in a silent site, or have failed.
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
