package io.gossipdiscovery.platform;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** How the tests wait. The limit is generous, because the machine may be very busy. */
final class Waiting {
    static final Duration LIMIT = Duration.ofMinutes(4);

    private Waiting() {}

    /** A command that fails counts as "not yet". Each check starts a program, so they are rare. */
    static ConditionFactory await(String what) {
        return Awaitility.await(what)
                .atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .pollInSameThread()
                .ignoreException(Command.Failure.class);
    }
}
