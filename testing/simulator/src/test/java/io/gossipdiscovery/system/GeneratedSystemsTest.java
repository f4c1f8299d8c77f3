package io.gossipdiscovery.system;

import io.gossipdiscovery.sim.runtime.RandomSeeds;
import org.junit.jupiter.api.Tag;

/** Checks static stability, its opposite, and that people are told, in generated systems. */
@Tag("simulate")
class GeneratedSystemsTest {
    /** One of this many runs has a fault that lasts for hours. */
    private static final int LONG_RUN_INTERVAL = Integer.getInteger("sim.systems.long", 100);

    /** {@code -Dsim.systems=3000} runs more of them. */
    @RandomSeeds(value = 200, countProperty = "sim.systems")
    void noRuleIsBroken(long seed) {
        new SystemRun(seed).run(seed % LONG_RUN_INTERVAL == 0);
    }
}
