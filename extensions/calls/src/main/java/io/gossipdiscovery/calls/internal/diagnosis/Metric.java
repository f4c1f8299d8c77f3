package io.gossipdiscovery.calls.internal.diagnosis;

import io.gossipdiscovery.model.ProblemKind;

/** A way in which calls can be bad. The more serious ones come first. */
enum Metric {
    ERRORS(ProblemKind.CALLS_FAIL, 0.05),
    CLIENT_ERRORS(ProblemKind.CLIENT_ERRORS, 0.1),
    REDIRECTS(ProblemKind.REDIRECTS, 0.1),
    LATENCY(ProblemKind.CALLS_SLOW, 0.05);

    final ProblemKind kind;

    /**
     * By how much the rate of bad calls must exceed the usual one. Statuses vary with what clients
     * ask for, so they need more.
     */
    final double minExcess;

    Metric(ProblemKind kind, double minExcess) {
        this.kind = kind;
        this.minExcess = minExcess;
    }
}
