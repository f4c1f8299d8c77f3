package io.gossipdiscovery.registries;

import org.junit.jupiter.api.Tag;

@Tag("registry")
class HabitsWithGossipTest extends Habits {
    HabitsWithGossipTest() {
        super(Registry.GOSSIP);
    }
}
