package io.gossipdiscovery.spring.discovery;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.spring.Lifecycles;
import io.gossipdiscovery.spring.Settings;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/** A running node without peers. If a test adds a peer, a late reply does not make it suspect. */
public final class SingleNode implements AutoCloseable {
    public static final Duration LIMIT = Duration.ofSeconds(30);

    public final NodeLifecycle node = Lifecycles.of(
            Settings.config(
                    "bind.port=0",
                    "seeds=",
                    "probe.timeout=10s",
                    "probe.interval=30s",
                    "cluster=test-" + UUID.randomUUID()),
            Duration.ofSeconds(1));

    public SingleNode() {
        node.start();
    }

    /** Waits until the instances of a service are as expected. */
    public void await(String service, Predicate<List<CatalogEntry>> expected) {
        Awaitility.await()
                .atMost(LIMIT)
                .until(() -> expected.test(node.catalog().all(service)));
    }

    @Override
    public void close() {
        node.close();
    }
}
