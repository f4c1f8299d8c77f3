package io.gossipdiscovery.internal.balancer;

/**
 * The calls of some period. Each attempt counts as a call.
 *
 * <p>An outcome counts in the period in which the call ends. A duration counts in the period in
 * which the call starts, so that calls that never end are visible too.
 *
 * @param calls the calls that have ended
 * @param errors those of them that got a server error, no instance, no connection or no answer in
 *     time
 * @param declined those of them that were {@linkplain Outcome#DECLINED declined}
 * @param timed the calls that have started, apart from streams and those that were cancelled early
 * @param waiting those of the timed calls that have not ended
 * @param micros the total duration of the other timed calls, in microseconds
 * @param over1s the timed calls that have taken longer than a second, whether or not they have
 *     ended
 * @param over4s the same for four seconds
 * @param over16s the same for sixteen seconds
 */
public record CallCounts(
        long calls,
        long errors,
        long declined,
        long timed,
        long waiting,
        long micros,
        long over1s,
        long over4s,
        long over16s) {

    public static final CallCounts NONE = new CallCounts(0, 0, 0, 0, 0, 0, 0, 0, 0);

    public CallCounts plus(CallCounts other) {
        return new CallCounts(
                calls + other.calls,
                errors + other.errors,
                declined + other.declined,
                timed + other.timed,
                waiting + other.waiting,
                micros + other.micros,
                over1s + other.over1s,
                over4s + other.over4s,
                over16s + other.over16s);
    }

    /** Returns the mean duration of the timed calls that have ended, or zero if there is none. */
    public long meanMillis() {
        return timed == waiting ? 0 : Math.max(1, Math.round(micros / 1e3 / (timed - waiting)));
    }
}
