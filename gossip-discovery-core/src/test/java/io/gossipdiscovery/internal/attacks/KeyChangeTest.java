package io.gossipdiscovery.internal.attacks;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;
import static io.gossipdiscovery.internal.node.Nodes.instance;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.Setting;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.node.Nodes;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Subscription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The key of a running cluster changes, while services change all the time. Each node reads its own
 * key file, so some nodes are always one step ahead. No node becomes suspect.
 */
@Tag("slow")
class KeyChangeTest {
    private static final int NODES = 20;

    /** Number of nodes that change a service all the time. */
    private static final int WRITERS = 5;

    private static final String CLUSTER = "test";
    private static final String OLD = "A".repeat(43) + "=";
    private static final String NEW = "E".repeat(43) + "=";
    private static final String PLAIN = "plain";

    /** Long enough that a busy machine causes no suspicion. */
    private static final NodeConfig CONFIG = NodeConfig.local()
            .with(Setting.KEY_FILE_INTERVAL, Duration.ofMillis(200))
            .with(PROBE_INTERVAL, Duration.ofSeconds(1))
            .with(PROBE_TIMEOUT, Duration.ofMillis(300));

    @RegisterExtension
    final Nodes started = new Nodes();

    @TempDir
    Path folder;

    private final MemberChanges changes = new MemberChanges();
    private final List<Node> nodes = new ArrayList<>();
    private final List<Subscription> traffic = new ArrayList<>();

    @Test
    void theKeyChangesWithoutARestart() throws IOException {
        start(OLD);
        Node first = nodes.get(0);
        Node late = nodes.get(NODES - 1);
        List<Node> others = nodes.subList(0, NODES - 1);
        changeKeys(others, OLD, NEW);
        others.forEach(node -> awaitBehind(node, late));
        assertThat(rejected()).isZero();

        // One node goes on too early, so the late one cannot read its packets.
        changeKeys(List.of(first), NEW, OLD);
        await("the late node rejects the other key")
                .until(() -> late.diagnostics().counters().get("rejected.unknown_key") > 0);
        changeKeys(List.of(late), OLD, NEW);
        nodes.subList(1, NODES).forEach(node -> awaitBehind(node, first));
        long rejected = rejected();

        changeKeys(nodes, NEW, OLD);
        nodes.forEach(KeyChangeTest::awaitBehind);
        changeKeys(nodes, NEW);
        assertThat(rejected()).isEqualTo(rejected);
        assertNothingHappened();
    }

    @Test
    void aRunningClusterIsEncryptedAndDecryptedAgain() throws IOException {
        start(PLAIN);
        changeKeys(nodes, PLAIN, NEW);
        changeKeys(nodes, NEW, PLAIN);
        nodes.forEach(KeyChangeTest::awaitBehind);
        changeKeys(nodes, NEW);
        changeKeys(nodes, NEW, PLAIN);
        nodes.forEach(KeyChangeTest::awaitBehind);
        changeKeys(nodes, PLAIN, NEW);
        changeKeys(nodes, PLAIN);
        assertThat(rejected()).isZero();
        assertNothingHappened();
    }

    @AfterEach
    void stopTraffic() {
        traffic.forEach(Subscription::close);
    }

    private void start(String key) throws IOException {
        for (int node = 0; node < NODES; node++) {
            write(node, key);
            NodeConfig config = CONFIG.cluster(CLUSTER)
                    .bind("127.0.0.1", 0)
                    .security(NodeConfig.lan().security().withKeyFile(file(node).toString()));
            if (node > 0) {
                config = config.seeds(nodes.get(0).self().address().toString());
            }
            nodes.add(started.add(Node.start(config, changes)));
        }
        Nodes.awaitAllKnown(nodes.toArray(Node[]::new));
        changes.clear();
        nodes.subList(1, 1 + WRITERS).forEach(this::keepChanging);
    }

    /** Registers the next version of a service as soon as the last one is visible. */
    private void keepChanging(Node node) {
        Instance news = instance("news", node.self().toString());
        traffic.add(node.watch(catalog -> {
            String next = Integer.toString(version(node, news) + 1);
            node.register(news.withVersion(next));
        }));
    }

    private static int version(Node observer, Instance instance) {
        return observer.catalog().all(instance.service()).stream()
                .map(CatalogEntry::instance)
                .filter(seen -> seen.id().equals(instance.id()))
                .mapToInt(seen -> Integer.parseInt(seen.version()))
                .findAny()
                .orElse(0);
    }

    private Path file(int node) {
        return folder.resolve("keys-" + node);
    }

    private void write(int node, String... keys) throws IOException {
        Path next = Files.write(folder.resolve("next"), List.of(keys));
        Files.move(next, file(node), StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Gives some nodes new keys, one node after the other, and waits until they use them. Then each
     * node probes these nodes, as their packets show the new keys.
     */
    private void changeKeys(List<Node> some, String... keys) throws IOException {
        for (Node node : some) {
            write(nodes.indexOf(node), keys);
        }
        List<String> ids = Stream.of(keys)
                .map(key -> EncryptionKey.parse(key, CLUSTER).toString())
                .toList();
        for (Node node : some) {
            await(node + " uses " + ids)
                    .until(
                            node.diagnostics()::encryption,
                            actual -> actual.keys().equals(ids));
        }
        for (Node node : nodes) {
            some.forEach(changed -> node.checkNow(changed.self().address()));
        }
    }

    /** Waits until a node names exactly these others, which have not the same last key. */
    private static void awaitBehind(Node node, GossipDiscovery... others) {
        List<Address> addresses =
                Stream.of(others).map(other -> other.self().address()).toList();
        await(node + " names " + addresses)
                .until(() -> node.diagnostics().membersWithoutLastKey().toList(), addresses::equals);
    }

    /** Returns how many packets could not be read because of their key. */
    private long rejected() {
        return nodes.stream()
                .flatMap(node -> Stream.of("unknown_key", "not_encrypted", "corrupt")
                        .map(reason -> node.diagnostics().counters().get("rejected." + reason)))
                .mapToLong(count -> count)
                .sum();
    }

    private void assertNothingHappened() {
        Instance news = nodes.get(1).registered().get(0);
        int version = Integer.parseInt(news.version());
        for (Node node : nodes) {
            await("news arrive at " + node).until(() -> version(node, news) > version);
        }
        assertThat(changes.ofMembership()).isEmpty();
    }
}
