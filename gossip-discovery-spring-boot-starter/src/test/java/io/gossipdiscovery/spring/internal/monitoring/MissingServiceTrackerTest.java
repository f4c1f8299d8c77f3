package io.gossipdiscovery.spring.internal.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.spring.internal.monitoring.MissingServiceTracker.Found;
import io.gossipdiscovery.spring.internal.monitoring.MissingServiceTracker.Tries;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class MissingServiceTrackerTest {
    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");

    private final MissingServiceTracker called = new MissingServiceTracker();

    @Test
    void aNameStaysForAnHourAfterTheLastTry() {
        called.add("stock", Found.NOWHERE, START);
        called.add("stock", Found.NOWHERE, START.plusSeconds(600));

        assertThat(called.list(START.plusSeconds(4199))).map(Tries::first).containsExactly(START);
        assertThat(called.list(START.plusSeconds(4200))).isEmpty();
    }

    @Test
    void aCallThatFindsAnInstanceEndsTheFailure() {
        called.add("stock", Found.NOWHERE, START);
        called.add("STOCK", Found.BY_GOSSIP, START);

        assertThat(called.list(START)).isEmpty();
    }

    @Test
    void manyLongNamesNeedLimitedMemoryAndTheLatestStay() {
        for (int i = 0; i < 1000; i++) {
            called.add(i + "x".repeat(1000), Found.NOWHERE, START.plusSeconds(i));
        }

        assertThat(called.list(START.plusSeconds(1000)))
                .hasSize(MissingServiceTracker.MAX_NAMES)
                .allMatch(it -> it.service().matches("9\\d\\dx{97}"));
    }
}
