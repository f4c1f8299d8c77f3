/**
 * Chooses among the instances that a client offers, by what this caller has seen of its own calls. It only chooses: it
 * has no clock, thread or I/O, and knows neither the catalog nor Spring nor gRPC. Its one user is {@code
 * internal.calls}.
 *
 * <p><b>A call is on time, or it is late. An instance with clearly more late calls than its siblings hands its turns to
 * a sibling that has room.</b>
 *
 * <ol>
 *   <li><b>Turns</b> ({@code RoundRobin}). Calls go round robin. If requests come in a fixed order, one instance could
 *       get all the slow ones. The next round therefore begins at a random instance while any instance has some
 *       suspicion, or while a call is half way to being late.
 *   <li><b>Late</b> ({@code Siblings}). A call is late once it has waited {@code LATE_FACTOR} = 5 times the usual
 *       duration plus {@code GRACE} = 100 ms. Before the first success, a call is late after {@code FIRST_LATE} = 30 s.
 *       Each instance has an average duration, which covers {@code WINDOW} = 100 successes, and the usual duration is
 *       the median of these averages. If there are two middle averages, the usual duration stays where it is while it
 *       lies between them. In the {@code FIRST_ROUNDS} = 10 rounds, it follows the lower one instead. The usual
 *       duration does not fall below the average of an instance that has long served its calls well.
 *   <li><b>Verdict</b> ({@code Balancer}). Each call is judged once, in the order in which the calls have started. A
 *       call is bad if it is late or ends without a response, and good otherwise. A call that the application gives up
 *       before an answer is due gets no verdict. If the {@code Rules} judge statuses, each response other than a
 *       success is bad at once.
 *   <li><b>Suspicion</b> ({@code TrackedInstance}). Each instance has a suspicion between 0 and {@code MAX_SUSPICION} =
 *       11. Let <i>p</i> be the share of bad calls on its siblings, counted with one assumed bad call, plus {@code
 *       CHANCE} = 0.4 %. Let <i>f</i> be {@code FAULTY_SHARE} = 1/3. A bad call adds ln(1 − <i>f</i> +
 *       <i>f</i>/<i>p</i>) to the suspicion, so it weighs more the fewer bad calls the siblings have. A good call adds
 *       ln(1 − <i>f</i>) = −0.4. After a good call or a late success, the suspicion is at most {@code
 *       MAX_SUSPICION_IF_WORKING} = 5.7.
 *   <li><b>Unreachable.</b> If a connection to an instance cannot be opened, the instance has the greatest suspicion
 *       until it answers a later call. The same holds while a ping to its node is overdue. A connection that fails
 *       other than by a refusal does not count if the instance has answered another call meanwhile.
 *   <li><b>Trials.</b> An instance whose suspicion <i>s</i> is above {@code NOISE} = 4 is a <em>suspect</em>. A suspect
 *       keeps one turn in e<sup><i>s</i> − 4</sup>, and these turns are its trials. It also keeps a turn once {@code
 *       TRIAL} = 12 s and {@code TRIAL_CALLS} = 100 calls to the service have passed since its last call. That pause is
 *       shorter while the fault is new: it begins at {@code FIRST_TRIAL_SHARE} = 10 % of both values, and grows to
 *       {@code BACKOFF} = 3 times the length of the fault so far. {@code Rules.ejectionTime} limits the pause.
 *   <li><b>Handover.</b> Each other turn of a suspect is offered to up to {@code MAX_ASKED} = 5 random siblings. A
 *       sibling takes the turn if its suspicion is lower by {@code NOISE}, it has room, and it rejects no more calls
 *       than the suspect. Two shares measure the rejections: that of all calls without success, and the same share
 *       without the 3xx and the 4xx other than 429. Each may be {@code DEVIATIONS} = 2 standard deviations higher on
 *       the sibling. If statuses are judged, a sibling that answers {@code LATE_FACTOR} times quicker than usual
 *       takes no turn from a suspect whose calls are mostly good, and whose rejections are mostly 3xx and 4xx. Neither
 *       rejections nor durations are compared if the suspect is unreachable. If no sibling takes the turn, the suspect
 *       keeps it.
 *   <li><b>Retries.</b> If a call to the instance that was called last ends without a response, the next call may
 *       repeat it. For that call, the instance takes over no turn, and hands its own turn to the first asked sibling
 *       that has room, even to a suspect. After a bad status from an instance that is no suspect, the next round only
 *       keeps the order of the last one.
 *   <li><b>Room</b> ({@code ConcurrencyLimit}). The calls that an instance takes over are its <em>extra</em> calls. An
 *       instance has room while fewer extra calls run on it than its limit allows. Its <em>baseline</em> is its
 *       duration without extra calls. Each answer changes the limit by up to one call. An answer within {@code GRACE}
 *       raises the limit. So does an answer within {@code ROOM_FACTOR} = 1.5 times the baseline, if it also comes
 *       within {@code TIMEOUT_SHARE} = a third of the latest timeout, or within {@code BEST_FACTOR} = 1.1 times the
 *       lowest baseline so far. The limit grows to at most {@code MAX_GROWTH} = 3 times the running extra calls, plus
 *       the first limit. The first limit is 1, or 3 if calls are quicker than {@code GRACE}. After twice {@code
 *       DRAIN_SUCCESSES} = 15 successes without an extra call, the limit returns to the first limit, and the baseline
 *       is measured again.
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
