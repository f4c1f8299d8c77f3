package io.gossipdiscovery.system;

/**
 * How often the diagnosis may be wrong. Its judgement is statistical, so a single miss is no
 * defect.
 */
enum Budget {
    TOTAL_FAULT("all calls to a busy service fail or hang, and it is not named within 15 s", 0.05),
    PARTIAL_FAULT("some of them fail or get a 4xx, or all are slow, and it is not named within 60 s", 0.05),
    UNLISTED("after a minute of one such fault, the broken service has no entry", 0.05),
    BROKEN_CALLER("the same for a broken caller, while other calls succeed", 0.15),
    ANY_OUTAGE("the same for any fault that fails most calls of a route, also beside an older one", 0.15),
    INNOCENT("looks during and after a fault that list a service without bad requests or calls", 0.005),
    UNTOLD("looks that omit a busy caller whose calls have all failed for 15 s", 0.05),
    FALSE_ALARM("looks at a healthy system that show an entry about calls", 0.005),
    WRONG_FIGURE("runs with a wrong figure", 0),
    WRONG_TIME("runs with a time that is off by more than a minute", 0.02);

    final String miss;
    final double share;

    Budget(String miss, double share) {
        this.miss = miss;
        this.share = share;
    }
}
