package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.Instance;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Real nodes of one cluster. */
public final class Nodes implements AutoCloseable {
    private final String cluster = "test-" + UUID.randomUUID();
    private final List<RunningNode> nodes = new ArrayList<>();

    public static ConditionFactory await() {
        return Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofSeconds(30)); // less than a bridge waits for clients
    }

    /** Starts a node, and waits until it has joined. */
    public RunningNode start() {
        List<String> seeds =
                nodes.stream()
                        .filter(RunningNode::isRunning)
                        .map(it -> it.self().address().toString())
                        .toList();
        RunningNode node =
                RunningNode.start(
                        NodeConfig.local().cluster(cluster).bind("127.0.0.1", 0).seeds(seeds));
        nodes.add(node);
        await().until(() -> !node.diagnostics().isJoining());
        return node;
    }

    public static List<String> ids(RunningNode node, String service) {
        return instances(node, service).stream().map(Instance::id).toList();
    }

    public static List<Instance> instances(RunningNode node, String service) {
        return node.catalog().all(service).stream().map(CatalogEntry::instance).toList();
    }

    public static void awaitIds(RunningNode node, String service, String... ids) {
        await().until(() -> ids(node, service), List.of(ids)::equals);
    }

    @Override
    public void close() {
        nodes.forEach(RunningNode::close);
    }
}
