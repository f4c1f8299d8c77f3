/**
 * Chooses among the instances that a client offers, by what this caller has seen of its own calls. It has no clock,
 * thread or I/O, and does not know Spring or gRPC.
 *
 * <p><b>Calls go round robin. An instance that fails to answer, or is clearly slower than its siblings, hands its turn
 * to a sibling that has room for it.</b>
 *
 * <p>An adapter asks the {@code Balancer} of a service to {@code pick} an instance, and reports the {@code start} and
 * the {@code end} of each {@code Call}. The balancer keeps one {@code TrackedInstance} for each address, whose parts
 * answer one question each:
 *
 * <ul>
 *   <li><b>Does it answer?</b> {@code UnansweredCalls} counts the calls since its last response. It is
 *       <em>unresponsive</em> after a failed connection, while a ping is overdue, or once its siblings have answered so
 *       many later calls that chance is ruled out. It then gets only trial calls, and one answer brings it back.
 *   <li><b>Does it answer worse than its siblings?</b> {@code OutlierDetector} raises a <em>suspicion</em> for each slow
 *       call or timeout, and for each error if the {@code Rules} judge statuses. Lasting evidence makes it an
 *       <em>outlier</em>, which is reported.
 *   <li><b>Does it have room?</b> {@code ConcurrencyLimiter} admits calls beyond its own share only while they do not
 *       make it slower. It never restricts that share, so without room, calls go as with plain round robin.
 *   <li><b>Does it serve?</b> {@code ServedCalls} tells the catalog whether an instance still works although gossip has
 *       lost its node.
 * </ul>
 *
 * <p>{@code InstanceChooser} decides from these who gets a turn. {@code ServiceSilence} tells since when no instance at all has answered. {@code AnswerTracker} connects all balancers of an
 * application with the catalog: it has silent instances pinged, and finds those to report.
 */
@NullMarked
package io.gossipdiscovery.internal.balancer;

import org.jspecify.annotations.NullMarked;
