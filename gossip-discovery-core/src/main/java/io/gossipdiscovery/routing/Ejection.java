package io.gossipdiscovery.routing;

/**
 * The state of an instance to which a caller cannot connect. Immutable.
 *
 * @param failure how the latest connection failed
 * @param failures number of connections that have failed since the ejection began, including checks
 * @param sinceNanos when the ejection began
 * @param lastNanos when the latest connection failed
 */
public record Ejection(ConnectionFailure failure, int failures, long sinceNanos, long lastNanos) {
    Ejection failedAgain(ConnectionFailure latest, long nowNanos) {
        return new Ejection(latest, failures + 1, sinceNanos, nowNanos);
    }
}
