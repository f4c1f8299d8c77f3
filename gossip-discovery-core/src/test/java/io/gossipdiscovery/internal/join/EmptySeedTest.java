package io.gossipdiscovery.internal.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.join.JoinGate.Reason;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A seed without an address may be a typo, or a list that is empty because this node is the first. */
class EmptySeedTest {
    /** A label of this length is invalid, so no resolver sends a query for it. */
    private static final String NO_NAME = "a".repeat(64) + ".invalid";

    private static final JoinGate GATE = new JoinGate(Duration.ofSeconds(30), false, false, true);

    @ParameterizedTest
    @ValueSource(strings = {"%s:7946", "%s", "dns:%1$s,%1$s:7946"})
    void aPlainHostNameIsASilentSeed(String seeds) {
        JoinMonitor join = monitor(seeds.formatted(NO_NAME));
        assertThat(afterTheTimeout(join, false)).as("during the lookup").contains(Reason.NO_SEED);

        join.lookUp();

        assertThat(afterTheTimeout(join, false)).contains(Reason.NO_SEED);
        assertThat(afterTheTimeout(join, true)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"dns:%s", "dns:%s:7946"})
    void aListInDnsMayBeEmpty(String seed) {
        assertMayBeFirst(monitor(seed.formatted(NO_NAME)));
    }

    @Test
    void aFileOrASourceMayBeEmpty(@TempDir Path folder) throws IOException {
        assertMayBeFirst(monitor("file:" + Files.writeString(folder.resolve("seeds"), "")));
        assertMayBeFirst(monitor("", List::of));
    }

    private static void assertMayBeFirst(JoinMonitor join) {
        join.lookUp();
        assertThat(afterTheTimeout(join, false)).isEmpty();
    }

    private static Optional<Reason> afterTheTimeout(JoinMonitor join, boolean mayStartAlone) {
        return GATE.reasonToWait(join.facts(mayStartAlone), GATE.timeout());
    }

    private static JoinMonitor monitor(String seeds, SeedSource... more) {
        NodeConfig config = NodeConfig.lan().seeds(seeds.isEmpty() ? new String[0] : seeds.split(",", -1));
        return new JoinMonitor(
                config, Seeds.of(config, List.of(more)), new JoinMonitor.Host() {}, Runnable::run, () -> 0);
    }
}
