package io.gossipdiscovery.bench.libraries.node;

import io.gossipdiscovery.GossipConfig;
import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.Instance;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Encrypts its packets, as it must between machines. The other libraries do not by default. */
final class GossipDiscoveryNode implements Node {
    private static final String KEY = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";
    private static final String SERVICE = "node";
    private static final String EVENT = "event";

    private final GossipDiscovery node;
    private final Instance instance;
    private volatile @Nullable String lastEvent;

    GossipDiscoveryNode(int port, int seed) {
        node = GossipDiscovery.start(GossipConfig.builder()
                .bind("127.0.0.1", port)
                .seeds("127.0.0.1:" + seed)
                .keys(KEY)
                .build());
        node.messaging().subscribe(EVENT, event -> lastEvent = new String(event.payload(), StandardCharsets.UTF_8));
        instance = Instance.of(SERVICE, Integer.toString(port), "127.0.0.1", port);
        node.register(instance);
    }

    @Override
    public Set<Integer> members() {
        return node.select(SERVICE).entries().stream()
                .map(entry -> entry.instance().port())
                .collect(Collectors.toSet());
    }

    @Override
    public void setValue(String value) {
        node.register(instance.withMetadata(Map.of("value", value)));
    }

    @Override
    public @Nullable String value(int member) {
        return node.catalog().all(SERVICE).stream()
                .map(CatalogEntry::instance)
                .filter(other -> other.port() == member)
                .findFirst()
                .map(other -> other.metadata().get("value"))
                .orElse(null);
    }

    @Override
    public void publish(String event) {
        node.messaging().publish(EVENT, event.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public @Nullable String lastEvent() {
        return lastEvent;
    }

    @Override
    public void leave() {
        node.leave(Duration.ofSeconds(1)).join();
    }

    @Override
    public void close() {
        node.close();
    }
}
