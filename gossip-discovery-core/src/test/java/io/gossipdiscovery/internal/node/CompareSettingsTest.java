package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;
import static io.gossipdiscovery.internal.node.Nodes.awaitAllKnown;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.report.answers.SettingsComparison;
import io.gossipdiscovery.internal.report.answers.SettingsComparison.Difference;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class CompareSettingsTest {
    private static final String KEY = EncryptionKey.generate();

    @RegisterExtension
    final Nodes nodes = new Nodes();

    @Test
    void theNodeThatDiffersIsNamed() {
        Node one = start();
        Node two = start(one.self().address().toString());
        Node three = nodes.startWith(config -> config.key(KEY)
                .seeds(one.self().address().toString())
                .with(PROBE_INTERVAL, Duration.ofSeconds(1))
                .with(PROBE_TIMEOUT, Duration.ofMillis(200)));
        awaitAllKnown(one, two, three);
        one.addSetting("library", "1");
        two.addSetting("library", "2");
        three.addSetting("library", "1");

        SettingsComparison settings = one.diagnostics().compareSettings().orElseThrow();
        assertThat(settings.members()).hasSize(3);
        assertThat(settings.missing()).isEmpty();
        assertThat(settings.differences())
                .containsExactly(
                        new Difference("library", "2", "1", List.of(name(two))),
                        new Difference("probe.interval", "1s", "0.5s", List.of(name(three))),
                        new Difference("probe.timeout", "0.2s", "0.15s", List.of(name(three))));
        assertThat(settings.common())
                .containsKeys("version", "java", "security.keys")
                .containsEntry("security.mode", "auto")
                .containsEntry("dissemination.mode", "push_pull")
                .containsEntry("probe.health-ceiling", "8")
                .containsEntry("probe.interval", "0.5s");
        assertThat(settings.toString()).doesNotContain(KEY);
    }

    @Test
    void concurrentComparisonsDoNotExhaustTheQueryLimit() throws InterruptedException {
        Node asking = start();
        Node slow = start(name(asking));
        awaitAllKnown(asking, slow);
        CompletableFuture<byte[]> never = new CompletableFuture<>();
        CountDownLatch asked = new CountDownLatch(1);
        slow.messaging().respond(ReadOnlyRequestHandler.QUERY, query -> {
            asked.countDown();
            return never.join();
        });
        List<Thread> readers = Stream.generate(() -> new Thread(asking.diagnostics()::compareSettings))
                .limit(2 * MessageHandlers.MAX_OPEN_QUERIES)
                .toList();
        readers.forEach(Thread::start);
        asked.await();

        assertThat(asking.messaging()
                        .query("own", new byte[0], Duration.ofMinutes(1))
                        .join()
                        .missing())
                .isEmpty();
        assertThat(asking.diagnostics().compareSettings().orElseThrow().missing())
                .containsExactly(name(slow));
        for (Thread it : readers) {
            it.join();
        }
        never.complete(null);
    }

    private Node start(String... seeds) {
        return nodes.startWith(config -> config.key(KEY).seeds(seeds));
    }

    private static String name(Node node) {
        return node.self().address().toString();
    }
}
