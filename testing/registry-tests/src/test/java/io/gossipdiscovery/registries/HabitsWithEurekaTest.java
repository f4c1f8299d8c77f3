package io.gossipdiscovery.registries;

import org.junit.jupiter.api.Tag;

/** The control of {@link HabitsWithGossipTest}. Gossip is switched off in it, so it need not run for each change. */
@Tag("registry")
@Tag("release")
class HabitsWithEurekaTest extends Habits {
    HabitsWithEurekaTest() {
        super(Registry.EUREKA);
    }
}
