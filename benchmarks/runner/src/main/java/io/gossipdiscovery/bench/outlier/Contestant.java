package io.gossipdiscovery.bench.outlier;

import java.util.List;
import java.util.Locale;

/** A way to choose the instance for a call. */
enum Contestant {
    ROUND_ROBIN("round robin"),
    HAPROXY("HAProxy"),
    STARTER("the starter"),
    CALLS_MODULE("with the calls module");

    final String title;

    Contestant(String title) {
        this.title = title;
    }

    /** Returns the properties of a caller. HAProxy has no caller of its own. */
    List<String> properties() {
        return List.of(
                "gossip.discovery.load-balancer.avoid-unresponsive=" + (this != ROUND_ROBIN),
                "gossip.discovery.load-balancer.enabled=" + (this == CALLS_MODULE));
    }

    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
