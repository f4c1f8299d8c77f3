package io.gossipdiscovery.internal.balancer;

/**
 * Describes why and since when an instance is ejected, meaning that a caller excludes it from load
 * balancing because it cannot connect to it. Immutable.
 *
 * @param failure how the latest connection failed
 * @param failures number of connections that have failed since the ejection began
 * @param sinceNanos when the ejection began
 * @param lastNanos when the latest connection failed
 */
public record Ejection(ConnectionFailure failure, int failures, long sinceNanos, long lastNanos) {}
