package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.report.calls.Snapshot;
import java.util.List;
import java.util.Optional;

/** What the load balancer of the module for calls has decided. A bean of this type exists only while it is on. */
public interface Balancers {

    /** Returns the sorted names of the services that the application has called. */
    List<String> services();

    /** Returns which instances of a service get this application's calls, and why the others do not. */
    Selection select(Catalog catalog, String service, long nowNanos);

    /** Returns the ejections and the statistics of a service, or empty if the application has never called it. */
    Optional<Snapshot> snapshot(String service, long nowNanos);
}
