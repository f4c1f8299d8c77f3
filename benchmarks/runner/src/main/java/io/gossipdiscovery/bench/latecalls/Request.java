package io.gossipdiscovery.bench.latecalls;

import java.time.Duration;

/**
 * A call that each contestant makes at the same time, whether or not earlier calls have ended.
 *
 * @param second time after the start of the trial
 * @param millis how long a healthy worker needs
 */
record Request(double second, double millis, Kind kind) {
    enum Kind {
        WORK,
        /** Each instance answers with 404 at once, which is the right answer. */
        MISSING,
        /** Hangs on the faulty instance. It only prepares the case, so it does not count. */
        UNLUCKY
    }

    long dueNanos() {
        return Math.round(second * Duration.ofSeconds(1).toNanos());
    }

    Request as(Kind other) {
        return new Request(second, millis, other);
    }

    Request times(double factor) {
        return new Request(second, factor * millis, kind);
    }

    String path(String pool) {
        return kind == Kind.MISSING
                ? "/missing"
                : "/work?pool=" + pool + "&millis=" + Math.round(millis) + "&luck=" + (kind == Kind.UNLUCKY ? 0 : 1);
    }
}
