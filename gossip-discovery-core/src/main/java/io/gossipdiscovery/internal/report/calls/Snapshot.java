package io.gossipdiscovery.internal.report.calls;

import io.gossipdiscovery.internal.balancer.Ejection;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.CallStatistics;
import java.util.Map;
import java.util.Set;

/**
 * The state of a load balancer at one moment, for the cluster page, the actuator endpoint and the metrics.
 * Immutable.
 *
 * @param called the instances of the priority levels that get calls
 * @param ejections the instances to which several connections in a row have failed
 * @param statistics the recent calls to each instance; empty if there was none for five minutes
 */
public record Snapshot(Set<Target> called, Map<Target, Ejection> ejections, Map<Target, CallStatistics> statistics) {}
