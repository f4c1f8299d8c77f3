/**
 * Chooses among the instances that a client offers, by what this caller has seen of its own calls. It only chooses: it
 * has no clock, thread or I/O, and knows neither the catalog nor Spring nor gRPC. Its one user is {@code
 * internal.calls}.
 *
 * <p><b>A call is on time, or it is late. An instance with clearly more late calls than its siblings hands its turns to
 * a sibling that has room.</b>
 *
 * <ol>
 *   <li><b>Turns</b> ({@code RoundRobin}). Calls go round robin. While an instance has any suspicion, or a call is half way to
 *       being late, the next round begins at a random instance, so that no instance gets all slow requests of a fixed
 *       sequence.
 *   <li><b>Late</b> ({@code Siblings}). A call is late once it has waited {@code LATE_FACTOR} = 5 times the usual duration
 *       plus {@code GRACE} = 100 ms, or {@code FIRST_LATE} = 30 s before the first success. The usual duration is the
 *       median of the instances' averages, each of which covers {@code WINDOW} = 100 successes. Between two middle averages, it
 *       stays where it is, except that it follows the lower one in the {@code FIRST_ROUNDS} = 10 rounds. It does not fall
 *       below the average of an instance that has long served its calls well.
 *   <li><b>Verdict</b> ({@code Balancer}). Each call is judged once, in the order of the starts. It is bad if it is late
 *       or ends without a response, and good otherwise. A call that the application gives up before an answer is due
 *       gets no verdict. If the {@code Rules} judge statuses, each response but a success is bad at once.
 *   <li><b>Suspicion</b> ({@code TrackedInstance}). Let <i>p</i> be the siblings' share of bad calls, with one assumed bad call, plus {@code CHANCE} =
 *       0.4 %, and <i>f</i> the {@code FAULTY_SHARE} = 1/3. A bad call adds ln(1 − <i>f</i> + <i>f</i>/<i>p</i>) to the
 *       suspicion, and a good one adds ln(1 − <i>f</i>) = −0.4. The suspicion stays between 0 and {@code MAX_SUSPICION} =
 *       11. A good call or a late success lowers it to at most {@code MAX_SUSPICION_IF_WORKING} = 5.7.
 *   <li><b>Unreachable.</b> After a connection that could not be opened, the suspicion is the greatest until the instance answers a later
 *       call. The same holds while a ping is overdue. A failure other than a refusal does not count if the instance has answered
 *       another call meanwhile.
 *   <li><b>Trials.</b> An instance with a suspicion <i>s</i> above {@code NOISE} = 4 is a <em>suspect</em>, and keeps one
 *       turn in e<sup><i>s</i> − 4</sup>. It also keeps a turn once {@code TRIAL} = 12 s and {@code TRIAL_CALLS} = 100
 *       calls to the service have passed since its last call. At first, {@code FIRST_TRIAL_SHARE} = 10 % of both suffice,
 *       and that pause grows to {@code BACKOFF} = 3 times the length of the fault so far. {@code Rules.ejectionTime} limits this pause.
 *   <li><b>Handover.</b> Up to {@code MAX_ASKED} = 5 random siblings are asked to take any other turn. A sibling takes it
 *       if its suspicion is lower by {@code NOISE}, it has room, and it rejects no more calls. Its share of calls without success, and that
 *       share without the 3xx and 4xx other than 429, may each be {@code DEVIATIONS} = 2 standard deviations higher. That last condition does not apply to the turns of an unreachable
 *       instance. If no sibling takes the turn, the suspect keeps it.
 *   <li><b>Room</b> ({@code ConcurrencyLimit}). An instance has room while fewer <em>extra</em> calls run on it than its
 *       limit allows. Each answer changes that limit by up to one call. The limit grows if the answer comes within
 *       {@code GRACE}, or within {@code ROOM_FACTOR} = 1.5 times the instance's duration without extra calls. The answer
 *       must also come within {@code TIMEOUT_SHARE} = a third of the latest timeout, or within {@code BEST_FACTOR} = 1.1
 *       times the lowest that this duration has been. The
 *       limit grows to at most {@code MAX_GROWTH} = 3 times the extra calls, plus a first limit of 1, or of 3
 *       if calls are quicker than {@code GRACE}.
 *       After twice {@code DRAIN_SUCCESSES} = 15
 *       successes without an extra call, the limit starts again from the first one, and the duration is measured again.
 * </ol>
 *
 * <p>For example, three instances answer 20 calls a second in 10 ms each, so a call is late after 150 ms. One instance
 * hangs. Each of its late calls adds about 3.3, so it is a suspect after the second one. It then gets a call after 1.2 s,
 * another 3.6 s later, and then one every 12 s. When it answers such a call, its suspicion falls to 5.7, and three further answers
 * give it its full share. If it answers after a second instead, each success brings it back to 5.7, and it keeps about
 * a sixth of its turns.
 */
@NullMarked
package io.gossipdiscovery.internal.balancer;

import org.jspecify.annotations.NullMarked;
