/**
 * What an application knows about its own calls. The starter, the calls module and gRPC use only this package, which
 * asks the {@linkplain io.gossipdiscovery.internal.balancer balancer} for each choice. It has no clock, thread or I/O.
 *
 * <p>{@code ServiceCalls} stands for one called service. An adapter asks it to {@code pick} an instance, and reports the
 * {@code start} and the end of each {@code Call}. Its parts answer one question each:
 *
 * <ul>
 *   <li>{@code CalledInstance}: Should an instance be reported? One that has stayed suspect is <em>unresponsive</em> if
 *       it has answered nothing, and otherwise an <em>outlier</em>.
 *   <li>{@code ServedCalls}: Does an instance still work, although gossip has lost its node?
 *   <li>{@code Outage}: Is the whole service down for this application?
 * </ul>
 *
 * <p>{@code CalledServices} is the list of these services, which the node reads. Its {@code PingSweep} has the node ping
 * the instances that keep a call waiting.
 */
@NullMarked
package io.gossipdiscovery.internal.calls;

import org.jspecify.annotations.NullMarked;
