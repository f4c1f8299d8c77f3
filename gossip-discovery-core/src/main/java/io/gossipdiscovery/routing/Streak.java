package io.gossipdiscovery.routing;

/** The failures of one process since its last successful call, and its latest ejection. */
record Streak(
        ProcessId id,
        ConnectionFailure failure,
        int ejections,
        long sinceNanos,
        long nanos,
        boolean connects) {

    Streak connected() {
        return new Streak(id, failure, ejections, sinceNanos, nanos, true);
    }
}
