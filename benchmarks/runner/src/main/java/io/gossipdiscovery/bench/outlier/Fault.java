package io.gossipdiscovery.bench.outlier;

import java.util.Locale;

/** What goes wrong, and what the calls module must reach then. */
enum Fault {
    NONE("all are healthy", "HEALTHY", Goal.NO_HARM),
    ERRORS("one answers 500 at once", "BROKEN", Goal.failed(0.02, 0.1)),
    SLOW_ERRORS("one answers 500 after 2 s", "LEAKED", Goal.failed(0.1, 0.2)),
    FLAKY("one fails a fifth of its calls", "FAILS_A_FIFTH", Goal.failed(0.15, 0.4)),
    HANG("one hangs", "STOPPED", Goal.failed(0.02, 0.1)),
    SLOW("one is 10 times slower", "SLOW", Goal.failed(0.01, 0.02)),
    COLD("one restarts, and is cold", "COLD", Goal.failed(0.01, 0.02)),
    SLOW_NO_QUEUE("one is 10 times slower, with no queue", "SLOW_WITHOUT_QUEUE", Goal.p99()),
    PAUSES("one stops for 2 s in every 15 s", "STOPPED", Goal.p99()),
    ALL_FAIL("all fail half of their calls", "FAILS_HALF", Goal.NO_HARM),
    SLOW_ENDPOINT("one endpoint is 50 times slower on all", "HEALTHY", Goal.NO_HARM),
    MIXED_HANG("mixed endpoints, one hangs", "STOPPED", Goal.failed()),
    MIXED_SLOW("mixed endpoints, one is 10 times slower", "SLOW", Goal.failed()),
    BROKEN_ENDPOINT("one endpoint answers 500 on all", "HEALTHY", Goal.NO_HARM),
    LOADED("85 % load, all are healthy", "HEALTHY", Goal.NO_HARM),
    LOADED_ERRORS("85 % load, one answers 500", "BROKEN", Goal.failed(0.8, 0.9)),
    LOADED_FLAKY("85 % load, one fails a fifth", "FAILS_A_FIFTH", Goal.failed());

    final String title;

    /** The state of the faulty workers. See {@code Workers.State} of the application. */
    final String state;

    final Goal goal;

    Fault(String title, String state, Goal goal) {
        this.title = title;
        this.state = state;
        this.goal = goal;
    }

    /**
     * The figure that matters, and its highest allowed ratio to that of round robin.
     *
     * @param isP99 whether the figure is the p99. If not, it is the number of failed calls
     * @param busy the limit for busy callers, or NaN if there is none
     * @param quiet the same for quiet callers
     */
    record Goal(boolean isP99, double busy, double quiet) {
        static final Goal NO_HARM = new Goal(true, 1.15, 1.5);

        static Goal failed(double busy, double quiet) {
            return new Goal(false, busy, quiet);
        }

        static Goal failed() {
            return failed(Double.NaN, Double.NaN);
        }

        static Goal p99() {
            return new Goal(true, Double.NaN, Double.NaN);
        }

        double limit(Traffic traffic) {
            return traffic == Traffic.BUSY ? busy : quiet;
        }
    }

    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns whether a few calls go to an endpoint that takes much longer than the others. */
    boolean hasSlowEndpoint() {
        return this == SLOW_ENDPOINT || this == MIXED_HANG || this == MIXED_SLOW;
    }

    /** Returns the part of the time in which healthy workers are busy. */
    double load() {
        return this == LOADED || this == LOADED_ERRORS || this == LOADED_FLAKY ? 0.85 : 0.3;
    }

    /**
     * Returns whether the calls go on after the fault, to see when the instance gets them again.
     */
    boolean heals() {
        return this == ERRORS || this == HANG;
    }
}
