package io.gossipdiscovery.system;

import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks static stability, its opposite, and that people are told, in generated systems. */
@Tag("slow")
class GeneratedSystemsTest {
    /** One of this many runs has a fault that lasts for hours. */
    private static final int LONG_RUN_INTERVAL = Integer.getInteger("sim.systems.long", 100);

    @TempDir
    static Path keys;

    @BeforeAll
    static void writeKeys() throws IOException {
        for (String name : List.of("us", "ap", "wrong")) {
            Files.writeString(
                    keys.resolve(name),
                    Base64.getEncoder().encodeToString(Arrays.copyOf(name.getBytes(StandardCharsets.UTF_8), 32)));
        }
    }

    @Test
    void anInstanceThatNoLinkNodeHasHeardOfMayBeLost() {
        new SystemRun(110949806, keys).restartLinkNodesDuringPartition();
    }

    /** {@code -Dsim.systems=3000} runs more of them. */
    @RandomSeeds(value = 200, countProperty = "sim.systems")
    void noRuleIsBroken(long seed) {
        new SystemRun(seed, keys).run(seed % LONG_RUN_INTERVAL == 0);
    }
}
