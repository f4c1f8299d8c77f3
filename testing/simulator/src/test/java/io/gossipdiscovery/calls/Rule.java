package io.gossipdiscovery.calls;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** A filter of the application. Each works like its counterpart in Spring Cloud LoadBalancer. */
enum Rule {
    NONE,
    /** Only instances with the requested API version may be called. */
    API_VERSION,
    /** If no instance has the requested API version, any may be called. */
    API_VERSION_WITH_FALLBACK,
    /** Requests for the second version prefer the first instance. */
    HINT,
    /** A request prefers the instance that has answered the previous request of its session. */
    STICKY_SESSION,
    /** Each caller uses only two of the instances. */
    SUBSET,
    /** An instance is listed as often as its weight says. */
    WEIGHTS;

    private static final int SUBSET_SIZE = 2;

    /**
     * What the rules know about a request.
     *
     * @param session the host that has last answered in this session, or an empty string
     */
    record Wish(int caller, int version, String session) {}

    boolean usesVersions() {
        return this == API_VERSION || this == API_VERSION_WITH_FALLBACK;
    }

    /** Returns whether the rule sees only what the discovery client lists, which includes ejected instances. */
    boolean seesOnlyListedInstances() {
        return this != NONE && this != WEIGHTS && this != STICKY_SESSION;
    }

    List<Endpoint> apply(List<Endpoint> all, Wish wish) {
        return switch (this) {
            case NONE -> all;
            case API_VERSION ->
                all.stream().filter(it -> it.version() == wish.version).toList();
            case API_VERSION_WITH_FALLBACK -> prefer(all, it -> it.version() == wish.version);
            case HINT -> wish.version == 2 ? prefer(all, it -> it.number() == 0) : all;
            case STICKY_SESSION -> prefer(all, it -> it.target().host().equals(wish.session));
            case SUBSET -> subset(all, wish.caller);
            case WEIGHTS -> weighted(all);
        };
    }

    /** Returns the preferred endpoints, or all if there is none. */
    static List<Endpoint> prefer(List<Endpoint> all, Predicate<Endpoint> isPreferred) {
        List<Endpoint> preferred = all.stream().filter(isPreferred).toList();
        return preferred.isEmpty() ? all : preferred;
    }

    /** Shuffles the list in a way that is fixed for each caller, and takes its first elements. */
    private static List<Endpoint> subset(List<Endpoint> all, int caller) {
        return all.stream()
                .sorted(Comparator.comparingDouble(
                        it -> Dice.ofRun(it.target().hashCode(), caller).fraction()))
                .limit(SUBSET_SIZE)
                .toList();
    }

    private static List<Endpoint> weighted(List<Endpoint> all) {
        List<Endpoint> weighted = new ArrayList<>();
        int highest = all.stream().mapToInt(Endpoint::weight).max().orElse(0);
        for (int round = 1; round <= highest; round++) {
            for (Endpoint endpoint : all) {
                if (endpoint.weight() >= round) {
                    weighted.add(endpoint);
                }
            }
        }
        return weighted;
    }
}
