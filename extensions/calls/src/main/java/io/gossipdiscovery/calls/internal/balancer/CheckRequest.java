package io.gossipdiscovery.calls.internal.balancer;

import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.internal.report.calls.ConnectionFailure;

/**
 * A request to try a connection to an instance, without sending anything.
 *
 * @param seen the failure that prompted the check. If it is {@code TLS}, the check should include a
 *     TLS handshake
 * @param isUrgent whether the instance was just ejected, and the check must confirm or lift that
 */
public record CheckRequest(TrackedInstance record, ConnectionFailure seen, boolean isUrgent) {
    public Target target() {
        return record.target;
    }
}
