package io.gossipdiscovery.internal.report.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.slf4j.event.EventRecordingLogger;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.SubstituteLogger;

class DroppedInstanceLoggerTest {
    private static final NodeId OWNER = new NodeId(Address.parse("10.0.0.8:7946"), 1);

    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private final Queue<SubstituteLoggingEvent> lines = new ConcurrentLinkedQueue<>();
    private final DroppedInstanceLogger dropped = new DroppedInstanceLogger(
            new EventRecordingLogger(new SubstituteLogger("test", lines, false), lines), () -> now);

    @Test
    void eachCaseIsLoggedOnceEvenAfterARestartOfItsNode() {
        dropped.recordDropped(OWNER, "a");
        dropped.recordDropped(OWNER, "b");
        now = now.plus(Duration.ofDays(1));
        dropped.recordDropped(new NodeId(OWNER.address(), 2), "a");

        assertThat(lines).hasSize(2);
    }

    @Test
    void aFloodNeitherFillsTheLogNorHidesLaterCases() {
        for (int i = 0; i < 10_000; i++) {
            dropped.recordDropped(OWNER, "case " + i);
        }
        assertThat(lines).hasSize(100);

        now = now.plus(Duration.ofMinutes(61));
        dropped.recordDropped(OWNER, "later");
        assertThat(lines).hasSize(101);
    }
}
