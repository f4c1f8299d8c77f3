package io.gossipdiscovery.internal.report.diagnosis;

import io.gossipdiscovery.model.ProblemKind;

/**
 * A problem that should reach whoever is on call.
 *
 * @param service the service that has the problem, or empty for the cluster
 */
public record Alarm(ProblemKind kind, String service, Reason reason) {

    /** What has happened to the instances of {@link ProblemKind#INSTANCES_LOST}. */
    public enum Reason {
        /** The kind says everything. */
        NONE,
        UNHEALTHY,
        NO_REPLY,
        CRASHED,
        CRASH_LOOP
    }
}
