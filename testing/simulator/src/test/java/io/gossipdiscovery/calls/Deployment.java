package io.gossipdiscovery.calls;

/**
 * A service that runs in zones, the applications that call it, and some trouble. All is
 * well until {@link #TROUBLE_STARTS}, and calls are measured from then on.
 *
 * @param seed decides the requests of each run
 */
record Deployment(long seed, Layout layout, Clients clients, Trouble trouble) {
    static final double TROUBLE_STARTS = 30;
    static final double SECONDS = 180;

    /**
     * Where the service runs.
     *
     * @param listed the number of instances that the control knows
     * @param zones the instances are spread over this many zones. If there are several, each caller
     *     prefers its own
     * @param standbys the number of further instances that only gossip knows, but not the other
     *     registry of a migration
     * @param hasWorkingStandbys false if the standbys answer each call with 404, as with a wrong context path
     */
    record Layout(int listed, int zones, int standbys, boolean hasWorkingStandbys) {}

    /**
     * The calling applications.
     *
     * @param rate the calls per second of each caller
     * @param work the average time that a worker needs for a request
     * @param load the utilization of the busiest instance before the trouble, at most
     */
    record Clients(int callers, double rate, double work, double timeout, double load, Retries retries, Rule rule) {}

    /** Whether a call is repeated once after a 5xx, a timeout or a failed connection. */
    enum Retries {
        NONE,
        /** The load balancer learns which instance was tried, as with Spring's own retries. */
        TOLD,
        /** The application repeats the call, so the load balancer takes it for a new one. */
        UNTOLD
    }

    /**
     * What goes wrong.
     *
     * @param victims the instances that show the symptom
     * @param share the share of requests that a wrong answer hits
     * @param seconds how long the symptom lasts
     * @param period the time after which the symptom comes again
     */
    record Trouble(Victims victims, Symptom symptom, double share, double seconds, double period) {
        boolean isActive(double now) {
            return now >= TROUBLE_STARTS && (now - TROUBLE_STARTS) % period < seconds;
        }

        boolean isLasting() {
            return seconds >= SECONDS - TROUBLE_STARTS;
        }
    }

    enum Victims {
        NOBODY,
        FIRST_INSTANCE,
        FIRST_ZONE,
        /** The instances that both registries list. */
        LISTED,
        EVERYBODY;

        boolean include(Endpoint endpoint) {
            return switch (this) {
                case NOBODY -> false;
                case FIRST_INSTANCE -> endpoint.number() == 0;
                case FIRST_ZONE -> endpoint.zone() == 0;
                case LISTED -> endpoint.isListed();
                case EVERYBODY -> true;
            };
        }
    }

    /** How a victim fails. It stays in the catalog meanwhile. */
    enum Symptom {
        ANSWERS_404,
        ANSWERS_429,
        ANSWERS_502,
        ANSWERS_503,
        /** It accepts connections, and never answers. */
        HANGS,
        /** It refuses connections, as a stopped process does. */
        REFUSES,
        /** Attempts to connect time out, as they do if its machine is gone. */
        SILENT,
        /**
         * It is healthy, but its calls are cancelled at once, because a parallel call to another
         * service has failed.
         */
        CANCELLED;

        boolean is4xx() {
            return this == ANSWERS_404 || this == ANSWERS_429;
        }

        boolean preventsConnections() {
            return this == REFUSES || this == SILENT;
        }
    }

    /** Returns whether no instance does anything worse than a 4xx. */
    boolean givesNoReasonToFailover() {
        return trouble.victims == Victims.NOBODY || trouble.symptom.is4xx();
    }

    /** Returns whether the listed instances and the standbys give the same wrong answers for good. */
    boolean failsAlikeEverywhere() {
        return trouble.victims == Victims.EVERYBODY
                && !trouble.symptom.is4xx()
                && !trouble.symptom.preventsConnections()
                && trouble.isLasting()
                && layout.standbys > 0;
    }

    /** Returns whether some instances stop for good, while they remain listed. */
    boolean hasStoppedInstances() {
        return trouble.victims != Victims.NOBODY && trouble.symptom == Symptom.REFUSES && trouble.isLasting();
    }
}
