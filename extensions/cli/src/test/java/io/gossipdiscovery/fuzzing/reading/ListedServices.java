package io.gossipdiscovery.fuzzing.reading;

import io.gossipdiscovery.bridge.internal.runtime.BridgeContext;
import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters;
import io.gossipdiscovery.cli.internal.node.BridgeConfigs;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Instance;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A node with fixed services, and an event loop whose time the test controls. */
final class ListedServices implements AutoCloseable {
    final EmbeddedChannel channel = new EmbeddedChannel();
    private final Node node =
            Node.start(NodeConfig.local().cluster("fuzz-" + UUID.randomUUID()).bind("127.0.0.1", 0));
    final BridgeContext context =
            new BridgeContext(node, BridgeConfigs.of(), channel.eventLoop(), new BridgeCounters());

    ListedServices() {
        List<Instance> all = new ArrayList<>();
        all.add(Instance.of("a.b", "six", "::1", 80).withMetadata(Map.of("tag.0", "v1.2")));
        for (int i = 1; i <= 40; i++) {
            all.add(Instance.of("orders", "i" + i, "127.0.0." + i, 80));
        }
        node.replace(List.of(), all);
        CompletableFuture<Boolean> isListed = new CompletableFuture<>();
        node.watch(catalog -> {
            if (!catalog.services().isEmpty()) {
                isListed.complete(true);
            }
        });
        isListed.orTimeout(30, TimeUnit.SECONDS).join();
    }

    @Override
    public void close() {
        node.close();
        channel.close();
    }
}
