package io.gossipdiscovery.calls;

/** What happens to the instances during the incident of a {@link Scenario}. */
sealed interface Fault {
    Fault NONE = new None();

    /** The instances stay healthy. */
    record None() implements Fault {}

    /**
     * A sick instance answers a share of its requests at once with a wrong status. The status 200
     * stands for an empty answer, which a caller cannot tell from a right one.
     */
    record WrongStatus(int status, double share) implements Fault {}

    /** A sick instance accepts requests and never answers. */
    record Hang() implements Fault {}

    /**
     * The first instance hangs. Some seconds after that has begun, each other sick one stands still
     * once.
     */
    record HangAndPause(double after, double seconds) implements Fault {}

    /** A sick instance refuses connections. */
    record Refusal() implements Fault {}

    /** A sick instance needs this many times as long for its work. */
    record Slow(double factor) implements Fault {}

    /** A sick instance needs this many times as long, and then answers with 500. */
    record SlowErrors(double factor) implements Fault {}

    /** A sick instance stands still for some seconds in each period. */
    record Pauses(double seconds, double period) implements Fault {}

    /** A sick instance loses the content of its cache. */
    record LostCache() implements Fault {}

    /**
     * Some instances are replaced by new processes, one after the other with a gap between them.
     */
    record Rollout(int replaced, double gap, ColdStart coldStart) implements Fault {}

    /** New instances join, all at the same time. */
    record ScaleUp(int added, ColdStart coldStart) implements Fault {}

    /**
     * A new process is slower by a factor, which fades away during its first calls. Its very first
     * call also loads classes for some seconds, and the others wait for that.
     */
    record ColdStart(double factor, double calls, double loadingSeconds) {
        static final ColdStart NONE = new ColdStart(1, 0, 0);

        /** Loads for as long as a real application with JPA did. */
        ColdStart(double factor, double calls) {
            this(factor, calls, 1.2);
        }

        double factorAfter(int servedCalls) {
            return servedCalls < calls ? 1 + (factor - 1) * (1 - servedCalls / calls) : 1;
        }
    }
}
