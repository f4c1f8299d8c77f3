package io.gossipdiscovery.system;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A generated application: what its endpoints call, and the pods that run it. */
final class Application {
    final String name;
    final List<Endpoint> endpoints = new ArrayList<>();

    /** All pods that have ever run. */
    final List<Pod> pods = new ArrayList<>();

    /** The number of requests that a pod handles at a time. Further ones wait. */
    final int threads;

    /** The share of the requests that get the status 404, which their callers expect. */
    double notFound;

    /** An endpoint makes its calls one after the other. */
    record Endpoint(Application owner, List<Dependency> calls) {

        /** Returns the number of requests that one request causes, including itself. */
        int requests() {
            return 1 + calls.stream().mapToInt(it -> it.target.requests()).sum();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return this == other;
        }

        @Override
        public int hashCode() {
            return owner.name.hashCode();
        }

        @Override
        public String toString() {
            return owner.name + "/" + owner.endpoints.indexOf(this);
        }
    }

    /**
     * A call that an endpoint makes.
     *
     * @param timeout zero if the client waits for ever
     * @param breakerWindow the number of calls that its circuit breaker looks at, or zero for none
     * @param isTolerated whether the endpoint succeeds although the call fails
     */
    record Dependency(Endpoint target, Duration timeout, int breakerWindow, Duration breakerWait, boolean isTolerated) {
        @Override
        public String toString() {
            return target
                    + (timeout.isZero() ? "" : " timeout " + timeout.toSeconds())
                    + (breakerWindow == 0 ? "" : " breaker " + breakerWindow + "/" + breakerWait.toSeconds())
                    + (isTolerated ? " tolerated" : "");
        }
    }

    Application(String name, int threads) {
        this.name = name;
        this.threads = threads;
    }

    Endpoint addEndpoint() {
        endpoints.add(new Endpoint(this, new ArrayList<>()));
        return endpoints.get(endpoints.size() - 1);
    }

    /** Returns the pods to which the platform sends requests. */
    List<Pod> ready() {
        return pods.stream().filter(Pod::isReady).toList();
    }

    @Override
    public String toString() {
        return name;
    }
}
