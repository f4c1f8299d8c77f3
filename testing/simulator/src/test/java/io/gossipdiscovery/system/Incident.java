package io.gossipdiscovery.system;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A fault of an application, as the generator knows it. */
final class Incident {
    /** The cause of the few calls that fail in every system. */
    static final Incident NONE = new Incident(Kind.ERRORS, new Application("", 0), List.of(), Duration.ZERO);

    enum Kind {
        /** All requests get an error. */
        ERRORS,
        /** Three requests in four get an error. */
        MOSTLY_ERRORS,
        /** One request in five gets an error. */
        SOME_ERRORS,
        /** All requests get the status 401, which their callers turn into an error. */
        UNAUTHORIZED,
        /** Of the requests, 27 % get the status 429. */
        RATE_LIMIT,
        /** Traffic rises fivefold, and 73 % of the requests get the status 429. */
        SURGE,
        /** All requests get an error for two seconds in every ten. */
        RECURRING,
        /** Requests succeed after 400 ms more. */
        SLOW_QUERY,
        /** Requests succeed after a little more than a second. */
        SLOWER,
        /** Requests wait for a locked database, and get an error after 30 seconds. */
        HANGS,
        /** Requests succeed after some seconds. */
        SLOW,
        /** The requests to one endpoint get an error. */
        BROKEN_ENDPOINT,
        /** The application's own calls reach a proxy that answers with an error. */
        WRONG_PROXY,
        /** The application's own calls cannot connect. */
        BLOCKED_CALLER,
        UNHEALTHY,
        KILLED,
        MACHINES_LOST,
        STOPPED,
        /** The pods work, but no gossip reaches or leaves them. */
        GOSSIP_BLOCKED;

        boolean endsPods() {
            return this == KILLED || this == MACHINES_LOST || this == STOPPED;
        }

        int status() {
            return this == UNAUTHORIZED ? 401 : this == RATE_LIMIT || this == SURGE ? 429 : 500;
        }

        boolean isOfCaller() {
            return this == WRONG_PROXY || this == BLOCKED_CALLER;
        }
    }

    final Kind kind;
    final Application broken;

    /** The broken pods. If the list is empty, all are broken, including those that start later. */
    final List<Pod> pods;

    final Duration began;

    @Nullable
    Duration ended;

    Incident(Kind kind, Application broken, List<Pod> pods, Duration began) {
        this.kind = kind;
        this.broken = broken;
        this.pods = pods;
        this.began = began;
    }

    boolean breaks(Pod pod) {
        return ended == null && pod.application == broken && (pods.isEmpty() || pods.contains(pod));
    }

    /** Returns whether the fault was active at some time in the given past. */
    boolean wasActive(Duration past, Duration now) {
        return ended == null || now.minus(ended).compareTo(past) <= 0;
    }

    @Override
    public String toString() {
        return kind + " in " + (pods.isEmpty() ? broken : pods) + " at " + began.toSeconds() + " s";
    }
}
