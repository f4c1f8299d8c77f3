package io.gossipdiscovery.bench.outlier;

import java.util.Locale;

/** A way to choose the instance for a call. */
enum Contestant {
    ROUND_ROBIN("round robin"),
    HAPROXY("HAProxy"),
    ADAPTIVE("gossip-discovery");

    final String title;

    Contestant(String title) {
        this.title = title;
    }

    /** Except for HAProxy, this is the value of {@code load-balancer.choice}. */
    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
