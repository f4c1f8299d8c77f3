package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static io.gossipdiscovery.internal.node.Nodes.awaitAllKnown;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class SeedLookupsTest {
    @RegisterExtension
    final Nodes nodes = new Nodes();

    @Test
    void aNodeJoinsThroughASeedFileThatIsWrittenAfterItsStart(@TempDir Path directory) throws IOException {
        Node one = nodes.start();
        Path file = directory.resolve("seeds");
        Node two = nodes.startWith(config -> config.seeds("file:" + file));
        Files.writeString(file, one.self().address().toString());
        awaitAllKnown(one, two);
    }

    @Test
    void eachSeedIsExplained() throws IOException {
        String stranger = nodes.startWith(config -> config.cluster("other"))
                .self()
                .address()
                .toString();
        String gone = "127.0.0.1:1"; // never assigned as a free port
        try (ServerSocket program = new ServerSocket(0, 1000, InetAddress.getByName("127.0.0.1"))) {
            String silent = "127.0.0.1:" + program.getLocalPort();
            Node node = nodes.startWith(config -> config.seeds(gone, silent, stranger));

            await("all reasons are known")
                    .untilAsserted(() -> assertThat(node.diagnostics().explainSeeds())
                            .satisfiesExactly(
                                    it -> assertThat(it).isEqualTo(gone + " (connection refused)"),
                                    it -> assertThat(it).isEqualTo(silent + " (no reply)"),
                                    it -> assertThat(it).startsWith(stranger + " (it has another cluster name")));
        }
    }

    @Test
    void theExplanationOfAThousandSeedsIsTruncated() {
        List<String> seeds =
                IntStream.rangeClosed(1, 1000).mapToObj(it -> "127.0.0.1:" + it).toList();

        assertThat(nodes.startWith(config -> config.seeds(seeds)).diagnostics().explainSeeds())
                .hasSize(11)
                .endsWith("and 990 more");
    }

    @Test
    void aNodeWithoutPeersRetriesAFailedSeedLookup() {
        Node one = nodes.start();
        AtomicInteger calls = new AtomicInteger();
        SeedSource unreliable = () -> {
            if (calls.incrementAndGet() == 1) {
                throw new IllegalStateException("on purpose: the first lookup fails");
            }
            return List.of(one.self().address());
        };
        awaitAllKnown(one, start(unreliable));
    }

    @Test
    void aSourceThatHangsBlocksNeitherStartNorJoinNorClose() {
        Node one = nodes.start();
        CountDownLatch called = new CountDownLatch(1);
        CompletableFuture<String> end = new CompletableFuture<>();
        SeedSource hanging = () -> {
            called.countDown();
            try {
                TimeUnit.DAYS.sleep(1);
            } catch (InterruptedException e) {
                end.complete("interrupted");
            }
            return List.of();
        };
        SeedSource known = Seeds.parse(List.of(one.self().address().toString()));

        Node two = start(hanging, known);

        awaitAllKnown(one, two);
        await("it hangs").until(() -> called.getCount() == 0);
        assertThat(two.diagnostics().seeds().get(0).failure()).isEqualTo("no answer yet");
        two.close();
        assertThat(two.isRunning()).isFalse();
        assertThat(end.join()).isEqualTo("interrupted");
    }

    @Test
    void aNodeJoinsThroughASeedGivenAsAHostName() {
        Node one = nodes.start();
        String seed = "localhost:" + one.self().address().port();
        Node two = nodes.startWith(config -> config.seeds(seed));
        awaitAllKnown(one, two);
    }

    private Node start(SeedSource... seeds) {
        NodeConfig config = NodeConfig.local().cluster("test").bind("127.0.0.1", 0);
        return nodes.add(Node.start(config, List.of(seeds), Network.SOCKETS));
    }
}
