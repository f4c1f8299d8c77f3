package io.gossipdiscovery.sim.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RandomSeedsTest {
    private static final String COUNT = "sim.test.count";

    @RandomSeeds(value = 30, countProperty = COUNT)
    void configurable(long seed) {}

    @Test
    void theSeedsFollowTheFirstOne() throws NoSuchMethodException {
        assertThat(seeds("configurable", 7)).startsWith(7, 8, 9).hasSize(SeedCount.of(30));
    }

    @Test
    void aPropertyOverridesTheNumberOfSeeds() throws NoSuchMethodException {
        System.setProperty(COUNT, "25");
        try {
            assertThat(seeds("configurable", 7)).hasSize(25);
        } finally {
            System.clearProperty(COUNT);
        }
    }

    private static long[] seeds(String method, long first) throws NoSuchMethodException {
        RandomSeeds annotation =
                RandomSeedsTest.class.getDeclaredMethod(method, long.class).getAnnotation(RandomSeeds.class);
        return RandomSeedSource.seeds(annotation, first).toArray();
    }
}
