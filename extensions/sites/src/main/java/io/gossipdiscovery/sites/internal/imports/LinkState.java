package io.gossipdiscovery.sites.internal.imports;

import io.gossipdiscovery.model.SiteLink.State;
import io.gossipdiscovery.sites.internal.link.PollFailure;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;

/**
 * Derives the state of a link, such as linked or disconnected, from the results of its polls. Every
 * change is gossiped and logged, so the error message and the round-trip time are updated only
 * sparingly. The caller supplies the time. Not thread-safe.
 */
final class LinkState {
    /**
     * The time without a response after which a site counts as disconnected. All nodes should learn
     * of an outage within 3 s, and this value leaves 300 ms for gossip to inform them.
     */
    static final Duration DISCONNECTED_AFTER = Duration.ofMillis(2700);

    /**
     * The most that one {@link #tick} can add to the time for which the remote site has been
     * silent. This limit keeps a pause of this process from making the remote site look
     * disconnected.
     */
    private static final long MAX_TICK_NANOS = Duration.ofMillis(500).toNanos();

    /**
     * How long the error of a failed poll is remembered, to explain to operators why the site does
     * not answer.
     */
    private static final long FAILURE_NANOS = Duration.ofSeconds(4).toNanos();

    /**
     * The initial minimum interval between updates of the link's announced error message. The
     * interval doubles with each update, up to a maximum.
     */
    private static final long MIN_GAP_NANOS = Duration.ofMillis(250).toNanos();

    private static final long MAX_GAP_NANOS = Duration.ofMinutes(1).toNanos();

    /** The number of responses over which the minimum round-trip time is taken. */
    private static final int SAMPLES = 5;

    private final String home;
    private final String site;
    private final Map<PollFailure, Long> failedNanos = new EnumMap<>(PollFailure.class);

    private State state = State.CONNECTING;
    private long tickNanos;
    private long silenceNanos;

    private String importProblem = "";
    private String problem = "";
    private long problemNanos;
    private long problemGapNanos;

    private long roundTripMillis;
    private long nextRoundTripNanos;
    private long shortestMillis = Long.MAX_VALUE;
    private int samples;

    LinkState(String home, String site, long nowNanos) {
        this.home = home;
        this.site = site;
        tickNanos = nowNanos;
        problemNanos = nowNanos;
        nextRoundTripNanos = nowNanos;
    }

    /** Updates the state according to the elapsed time. Call it several times per second. */
    void tick(long nowNanos) {
        silenceNanos += Math.min(nowNanos - tickNanos, MAX_TICK_NANOS);
        tickNanos = nowNanos;
        update(silenceNanos >= DISCONNECTED_AFTER.toNanos() ? State.DISCONNECTED : state, nowNanos);
    }

    /**
     * Records a successful poll, which makes the link {@code LINKED}.
     *
     * @param importProblem describes problems with individual services, or is an empty string
     */
    void answered(long nowNanos, Duration roundTrip, String importProblem) {
        this.importProblem = importProblem;
        tickNanos = nowNanos;
        silenceNanos = 0;
        failedNanos.clear();
        measure(nowNanos, Math.max(1, roundTrip.toMillis()));
        update(State.LINKED, nowNanos);
    }

    /**
     * Records why a poll has failed. A failure alone never marks the site as disconnected, because
     * anyone on the network path can make a poll fail. Only a period without valid responses does
     * that.
     */
    void failed(long nowNanos, PollFailure failure) {
        failedNanos.put(failure, nowNanos);
    }

    private void update(State next, long nowNanos) {
        if (next != state) {
            state = next;
            problem = currentProblem(nowNanos);
            problemGapNanos = 0;
            return;
        }
        String current = currentProblem(nowNanos);
        long age = nowNanos - problemNanos;
        if (!current.equals(problem) && age >= problemGapNanos) {
            problem = current;
            problemNanos = nowNanos;
            problemGapNanos = age > 2 * problemGapNanos + MAX_GAP_NANOS
                    ? MIN_GAP_NANOS
                    : Math.min(MAX_GAP_NANOS, Math.max(MIN_GAP_NANOS, 2 * problemGapNanos));
        }
    }

    private String currentProblem(long nowNanos) {
        if (state == State.LINKED) {
            return importProblem;
        }
        failedNanos.values().removeIf(at -> nowNanos - at > FAILURE_NANOS);
        if (failedNanos.isEmpty()) {
            return state == State.CONNECTING ? "" : PollFailure.TIMEOUT.words(site, home);
        }
        return failedNanos.keySet().iterator().next().words(site, home);
    }

    private void measure(long nowNanos, long millis) {
        roundTripMillis = roundTripMillis == 0 ? millis : roundTripMillis;
        shortestMillis = Math.min(shortestMillis, millis);
        if (++samples == SAMPLES) {
            long change = Math.abs(shortestMillis - roundTripMillis);
            if (change > Math.max(5, shortestMillis / 5) && nowNanos - nextRoundTripNanos >= 0) {
                roundTripMillis = shortestMillis;
                nextRoundTripNanos = nowNanos + MAX_GAP_NANOS;
            }
            shortestMillis = Long.MAX_VALUE;
            samples = 0;
        }
    }

    State state() {
        return state;
    }

    String problem() {
        return problem;
    }

    Duration roundTrip() {
        return Duration.ofMillis(roundTripMillis);
    }
}
