package io.gossipdiscovery.internal.common;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** The settings of Awaitility for the tests of the core. */
public final class Waiting {
    private Waiting() {}

    /** Polls on the test's own thread and ignores the errors of others, because some tests count or break threads. */
    public static ConditionFactory await(String description) {
        return Awaitility.await(description)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(2))
                .atMost(Duration.ofSeconds(40));
    }
}
