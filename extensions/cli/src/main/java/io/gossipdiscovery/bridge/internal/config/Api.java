package io.gossipdiscovery.bridge.internal.config;

import io.gossipdiscovery.bridge.internal.Bridge;
import java.util.Locale;

/** A protocol that a {@link Bridge} serves on a port of its own. */
public enum Api {
    /** The part of Consul's API that reads services. Its usual port is 8500. */
    CONSUL,
    /**
     * DNS over UDP and TCP, for names such as {@code orders.service.consul}. The usual port is
     * 8600.
     */
    DNS,
    /**
     * Serves scrape targets for Prometheus' HTTP service discovery at {@code /prometheus}. The
     * Consul port serves this path too.
     */
    PROMETHEUS;

    /** Returns the name in lower case, as in the settings. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
