package io.gossipdiscovery.bridge.internal.runtime;

import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.Site;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Maps between site names and Consul datacenter names. Not thread-safe. */
public final class Datacenters {
    private final BridgeConfig config;
    private List<String> others = List.of();

    /**
     * The name of this site, which is learned from the nodes that link it to other sites. The name
     * is kept after those nodes have stopped, because clients still use it in their queries.
     */
    private Optional<String> home = Optional.empty();

    public Datacenters(BridgeConfig config) {
        this.config = config;
    }

    public void update(Catalog catalog) {
        home = catalog.home().or(() -> home);
        others = catalog.sites().stream().map(Site::name).toList();
    }

    /**
     * Returns the last known name of the local site, or empty if the catalog has never reported
     * one.
     */
    public Optional<String> home() {
        return home;
    }

    /** Returns the datacenter name under which this cluster appears in responses. */
    public String own() {
        return config.hasDatacenter() ? config.datacenter() : home.orElse(config.datacenter());
    }

    /**
     * Returns all datacenter names: the local one first, and then the other sites in failover
     * order.
     */
    public List<String> all() {
        return Stream.concat(Stream.of(own()), others.stream()).distinct().toList();
    }

    /**
     * Translates a Consul datacenter name, in lower case, to the name of the site (cluster) that it
     * stands for. Returns null if the datacenter is unknown. For the local datacenter, returns an
     * empty string if this cluster has no site name.
     */
    public @Nullable String siteOf(String datacenter) {
        if (datacenter.equals(config.datacenter()) || home.equals(Optional.of(datacenter))) {
            return home.orElse("");
        }
        return others.contains(datacenter) ? datacenter : null;
    }
}
