package io.gossipdiscovery.system;

import io.gossipdiscovery.system.Application.Dependency;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Works as Resilience4j's does: it opens if half of the calls in its window have failed. */
final class CircuitBreaker {
    private static final int TRIAL_CALLS = 3;

    private final Dependency settings;
    private final Deque<Boolean> failures = new ArrayDeque<>();
    private @Nullable Duration openedAt;
    private int trials;

    /** What has made the latest call fail. The calls that the breaker rejects fail for that too. */
    Incident cause = Incident.NONE;

    CircuitBreaker(Dependency settings) {
        this.settings = settings;
    }

    boolean allows(Duration now) {
        return openedAt == null || now.minus(openedAt).compareTo(settings.breakerWait()) >= 0 && trials++ < TRIAL_CALLS;
    }

    void ended(@Nullable Incident failure, Duration now) {
        if (settings.breakerWindow() == 0 || openedAt != null && trials == 0) {
            return;
        }
        if (failure != null) {
            cause = failure;
        }
        failures.add(failure != null);
        int window = openedAt == null ? settings.breakerWindow() : TRIAL_CALLS;
        if (failures.size() > window) {
            failures.remove();
        }
        if (failures.size() == window) {
            boolean opens = 2 * Collections.frequency(failures, true) >= window;
            if (opens || openedAt != null) {
                openedAt = opens ? now : null;
                trials = 0;
                failures.clear();
            }
        }
    }
}
