package io.gossipdiscovery.bridge.internal.runtime;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** Plays the link node of the site eu, which imports from us. */
public final class TwoSites {
    public static final SiteLink LINK =
            new SiteLink("eu", "us", 0, SiteLink.State.LINKED, Instant.EPOCH, Duration.ZERO, "");

    /** Gets calls to orders, and is not listed by its name. Has what belongs to its own site. */
    public static final Instance ORDERS_IN_US = Instance.of("orders", "far", "127.0.1.1", 80)
            .withRemote(new Instance.Remote("us", false, true, 0))
            .withMetadata(Map.of("zone", "a", "tag.0", "theirs", "management.port", "81"));

    public static final Instance LEDGER_IN_US = Instance.of("ledger", "ledger", "127.0.1.2", 80)
            .withRemote(new Instance.Remote("us", true, false, 0))
            .withMetadata(Map.of("tag.0", "theirs", "management.port", "81"));

    public static final Instance ORDERS_HERE =
            Instance.of("orders", "near", "127.0.0.2", 80).withMetadata(Map.of("tag.0", "web"));

    private TwoSites() {}

    /** Returns when the catalog has the link and the instances. */
    public static ServedNode start() {
        ServedNode bridge = new ServedNode();
        bridge.node.externalInstances().announce(LINK);
        bridge.register(ORDERS_HERE, ORDERS_IN_US, LEDGER_IN_US);
        return bridge;
    }

    public static void endOrdersHere(ServedNode bridge) {
        bridge.node.externalInstances().deregister(ORDERS_HERE.key());
        bridge.await(() -> bridge.node.catalog().all("orders").isEmpty());
    }
}
