package io.gossipdiscovery.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.model.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SecretOutputTest {
    private static final Map<String, String> METADATA = Map.of("user.password", "hunter2", "team", "sales");

    @Test
    void noCommandShowsASecretOfTheMetadataOrTheLabels(@TempDir Path folder) throws IOException {
        try (TestCluster cluster = new TestCluster(EncryptionKey.generate())) {
            Node first = cluster.startWithCalls("cart");
            try (Node stock = Node.start(
                    first.config().labels(METADATA).seeds(cluster.address(0).toString()))) {
                stock.register(Instance.of("stock", "stock-1", "127.0.0.1", 1).withMetadata(METADATA));
                TestCluster.await(() -> !first.catalog().all("stock").isEmpty());

                for (String format : List.of("", " --json")) {
                    for (String command : List.of(
                            "members",
                            "services",
                            "services stock",
                            "explain stock",
                            "explain stock-1",
                            "calls",
                            "settings",
                            "diff " + cluster.address(0) + " " + stock.self().address())) {
                        TestCluster.Result result = cluster.run((command + format).split(" ", -1));
                        assertThat(result.out()).as(command + result.err()).isNotEmpty();
                        assertThat(result.out() + result.err()).as(command).doesNotContain("hunter2");
                    }
                }
                Path file = folder.resolve("report");
                cluster.run("debug", "--file", file.toString());
                assertThat(Files.readString(file)).contains("sales").doesNotContain("hunter2");
                cluster.run("debug", "--json", "--file", file.toString());
                assertThat(Files.readString(file)).contains("sales").doesNotContain("hunter2");
            }
        }
    }
}
