package io.gossipdiscovery.internal.attacks;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.node.Nodes;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.transport.Counters;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Real nodes on loopback, with an attacker on the way between them. */
final class TappedCluster implements AutoCloseable {
    static final String NAME = "attacked";

    /** Long enough that a busy machine causes no suspicion. */
    private static final NodeConfig CONFIG =
            NodeConfig.local().with(PROBE_INTERVAL, Duration.ofSeconds(1)).with(PROBE_TIMEOUT, Duration.ofMillis(300));

    final TappedNetwork network = new TappedNetwork();
    final MemberChanges changes = new MemberChanges();
    private final String key;
    private final Map<Integer, Node> nodes = new TreeMap<>();

    /**
     * Starts nodes with the numbers 1 to {@code size}.
     *
     * @param key the key of all nodes, or {@code plain}
     */
    TappedCluster(String key, int size) {
        this.key = key;
        IntStream.rangeClosed(1, size).forEach(this::start);
        awaitAllKnown();
    }

    /** Starts a node. If it has run before, it keeps its address. */
    void start(int number) {
        GossipDiscovery before = nodes.get(number);
        int port = before == null ? 0 : before.self().address().port();
        NodeConfig config = CONFIG.cluster(NAME).bind("127.0.0.1", port).key(key);
        List<Address> seeds =
                nodes.values().stream().map(n -> n.self().address()).toList();
        nodes.put(number, Node.start(config, List.of(() -> seeds), network, changes));
    }

    Node node(int number) {
        return nodes.get(number);
    }

    /** Returns the nodes that run, in the order of their numbers. */
    List<Node> nodes() {
        return nodes.values().stream().filter(GossipDiscovery::isRunning).toList();
    }

    void awaitAllKnown() {
        Nodes.awaitAllKnown(nodes().toArray(GossipDiscovery[]::new));
        for (GossipDiscovery node : nodes()) {
            await(node + " has the status and metadata of all")
                    .until(node::members, actual -> actual.stream().allMatch(TappedCluster::isComplete));
        }
    }

    private static boolean isComplete(Member member) {
        return !member.status().isLive() || member.incarnation() > 0 && member.isVisible();
    }

    List<Catalog> catalogs() {
        return nodes().stream().map(GossipDiscovery::catalog).toList();
    }

    /** Waits until each node has probed all others once more, and got an answer. */
    void awaitProbes() {
        Map<GossipDiscovery, Long> expected = new LinkedHashMap<>();
        for (GossipDiscovery node : nodes()) {
            expected.put(node, answeredProbes(node) + nodes().size() - 1);
            nodes().stream()
                    .filter(other -> other != node)
                    .forEach(other -> node.checkNow(other.self().address()));
        }
        expected.forEach(
                (node, count) -> await(node + " has " + count + " answers").until(() -> answeredProbes(node) >= count));
    }

    private static long answeredProbes(GossipDiscovery node) {
        return node.diagnostics().counters().get("probes.answered");
    }

    /** Returns how many packets the nodes have rejected for these reasons. */
    long rejected(DropReason... reasons) {
        return nodes().stream()
                .flatMap(node -> Stream.of(reasons)
                        .map(reason -> node.diagnostics().counters().get(Counters.name(reason))))
                .mapToLong(count -> count)
                .sum();
    }

    @Override
    public void close() {
        nodes.values().forEach(GossipDiscovery::close);
    }
}
