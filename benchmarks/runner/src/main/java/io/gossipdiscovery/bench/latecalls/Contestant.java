package io.gossipdiscovery.bench.latecalls;

import java.util.Locale;

/** A way to choose the instance for a call. */
enum Contestant {
    ROUND_ROBIN,
    STARTER;

    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String property() {
        return "gossip.discovery.load-balancer.avoid-unresponsive=" + (this == STARTER);
    }
}
