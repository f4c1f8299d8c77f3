package io.gossipdiscovery.internal.report.history;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.common.LruMap;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeProblem;
import io.gossipdiscovery.model.ProblemKind;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Remembers the latest {@link Outage} of each service. Its instances are guarded by the lock of {@link History}. */
public final class OutageTracker {
    /** The number of services. At the limit, the one whose outage has not changed for the longest time is dropped. */
    private static final int MAX_SERVICES = 400;

    private static final Router ROUTER = Router.create();

    private final Map<String, Outage> outages = new LruMap<>(MAX_SERVICES);

    OutageTracker() {}

    /** Returns whether a service has an instance that may answer a call, such as one that drains or is only suspect. */
    public static boolean isAvailable(Catalog catalog, String service) {
        return Router.isHealthy(catalog.all(service))
                || ROUTER.selectUncached(catalog.all(service)).entries().stream()
                        .anyMatch(it -> it.state() != InstanceState.UNREACHABLE);
    }

    void began(String service, Instant now) {
        outages.put(key(service), Outage.after(outages.get(key(service)), now));
    }

    /** Returns the outage that has ended, or empty if this is the first instance of the service. */
    Optional<Outage> ended(String service, Instant now) {
        return Optional.ofNullable(outages.computeIfPresent(key(service), (name, it) -> it.endedAt(now)));
    }

    void memberChanged(Member member) {
        for (NodeProblem problem : member.problems()) {
            if (problem.kind() == ProblemKind.MISSING_SERVICE && member.status().isLive()) {
                outages.computeIfPresent(key(problem.detail()), (name, it) -> it.isOngoing() ? it.asMissed() : it);
            }
        }
    }

    Map<String, Outage> copy() {
        return Map.copyOf(outages);
    }

    private static String key(String service) {
        return service.toLowerCase(Locale.ROOT);
    }
}
