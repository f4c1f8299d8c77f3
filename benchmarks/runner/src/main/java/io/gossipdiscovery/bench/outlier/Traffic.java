package io.gossipdiscovery.bench.outlier;

import java.time.Duration;
import java.util.Locale;

/** How many callers there are, and how often each of them calls. */
enum Traffic {
    BUSY(3, 30, 4, 10, 40),
    QUIET(10, 2, 1, 20, 60);

    final int callers;
    final int callsPerSecond;

    /** Number of workers of one instance. */
    final int workers;

    /** How long the callers call healthy instances before the fault. These calls do not count. */
    final Duration before;

    final Duration fault;

    Traffic(int callers, int callsPerSecond, int workers, int secondsBefore, int secondsOfFault) {
        this.callers = callers;
        this.callsPerSecond = callsPerSecond;
        this.workers = workers;
        this.before = Duration.ofSeconds(secondsBefore);
        this.fault = Duration.ofSeconds(secondsOfFault);
    }

    String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    String title() {
        return "%d %s callers, %d calls a second each".formatted(callers, id(), callsPerSecond);
    }

    String caller(Contestant contestant, int number) {
        return id() + "-" + contestant.id() + "-" + number;
    }

    /**
     * Returns the average work of a call with which the workers are busy for a part of the time.
     */
    double workMillis(double load) {
        return 1000 * load * Applications.PROVIDERS * workers / (callers * callsPerSecond);
    }
}
