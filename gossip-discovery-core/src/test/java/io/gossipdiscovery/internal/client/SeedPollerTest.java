package io.gossipdiscovery.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.node.Nodes;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class SeedPollerTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @RegisterExtension
    final Nodes nodes = new Nodes();

    @Test
    void aRejectionEndsOnlyWhenTheListOfALonelySeedIsThere(@TempDir Path directory) throws IOException {
        String key = EncryptionKey.generate();
        NodeConfig base = NodeConfig.local().cluster("test").bind("127.0.0.1", 0);
        Node seed = nodes.add(
                Node.start(base.seeds(List.of()).security(base.security().withKeys(List.of(key)))));
        seed.register(Nodes.instance("orders", "1"));
        Nodes.awaitListed(seed, "orders", "1");
        Path file = Files.writeString(directory.resolve("key"), EncryptionKey.generate());
        NodeConfig config = base.seeds(seed.self().address().toString())
                .security(base.security().withKeyFile(file.toString()));
        SeedPoller client = new SeedPoller(config, Seeds.parse(config.seeds()));
        client.start();
        try {
            await().atMost(LIMIT).until(() -> client.join().facts(true).isRejected());
            CompletableFuture<List<String>> services = servicesOnceAccepted(client);

            Files.writeString(file, key);

            assertThat(services).succeedsWithin(LIMIT).isEqualTo(List.of("orders"));
        } finally {
            client.stop();
        }
    }

    /** Looks at each change on the thread that signals it, so that no state goes unseen. */
    private static CompletableFuture<List<String>> servicesOnceAccepted(SeedPoller client) {
        CompletableFuture<Void> change = client.join().nextChange();
        return client.join().facts(true).isRejected()
                ? change.thenCompose(any -> servicesOnceAccepted(client))
                : CompletableFuture.completedFuture(client.status().catalog().services());
    }
}
