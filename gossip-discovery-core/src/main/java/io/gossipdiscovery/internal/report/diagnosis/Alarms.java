package io.gossipdiscovery.internal.report.diagnosis;

import static io.gossipdiscovery.model.ProblemKind.INSTANCES_LOST;
import static io.gossipdiscovery.model.ProblemKind.NO_INSTANCE;
import static io.gossipdiscovery.model.ProblemKind.START_FAILS;
import static io.gossipdiscovery.model.ProblemKind.VIEWS_DIFFER;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.report.diagnosis.Alarm.Reason;
import io.gossipdiscovery.internal.report.history.Observations;
import io.gossipdiscovery.model.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Chooses from what the {@link Diagnoser} finds what should reach whoever is on call, except for the problems in a
 * node's own list. An isolated node reports nothing, because its view is unreliable.
 */
public final class Alarms {
    private Alarms() {}

    /** Returns the alarms, the most severe first. No request, no stranger and no deliberate stop can cause one. */
    public static List<Alarm> of(List<Member> members, Catalog catalog, Observations seen) {
        if (seen.isolatedSince() != null) {
            return List.of();
        }
        Diagnoser diagnoser = new Diagnoser(members, catalog, seen);
        List<Alarm> all = new ArrayList<>();
        for (String service : diagnoser.services()) {
            if (diagnoser.unavailable(service).filter(Problem::affectsCalls).isPresent()) {
                all.add(new Alarm(NO_INSTANCE, service, Reason.NONE));
            }
            // One failed start beside healthy instances raises no alert, because a scale-in may have killed the
            // process.
            int failedStarts = Router.isHealthy(catalog.all(service)) ? 2 : 1;
            diagnoser
                    .failingStart(service, failedStarts)
                    .or(() -> diagnoser.longStart(service))
                    .ifPresent(it -> all.add(new Alarm(START_FAILS, service, Reason.NONE)));
            diagnoser
                    .crashLoop(service)
                    .ifPresent(it -> all.add(new Alarm(INSTANCES_LOST, service, Reason.CRASH_LOOP)));
            if (diagnoser.hasInstancesLeft(service)) {
                diagnoser.lossesOf(service).stream()
                        .map(Diagnoser.Loss::reason)
                        .distinct()
                        .forEach(it -> all.add(new Alarm(INSTANCES_LOST, service, it)));
            }
        }
        diagnoser.disagreement().ifPresent(it -> all.add(new Alarm(VIEWS_DIFFER, "", Reason.NONE)));
        all.sort(Comparator.comparing((Alarm it) -> it.kind() != NO_INSTANCE).thenComparing(Alarm::kind));
        return all;
    }

    /**
     * Returns for how long each service that is still being called has had no instance, whatever the cause. The outages
     * of a service that keeps failing add up. A name of which this node has never seen an instance is left out.
     *
     * @param called the services that this node's application calls. A member announces only a few missing services
     */
    public static Map<String, Duration> outages(
            List<Member> members, Catalog catalog, Observations seen, Collection<String> called) {
        if (seen.isolatedSince() != null) {
            return Map.of();
        }
        Diagnoser diagnoser = new Diagnoser(members, catalog, seen);
        Set<String> needed = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        needed.addAll(called);
        needed.addAll(diagnoser.callersOfMissing().keySet());
        Map<String, Duration> all = new TreeMap<>();
        seen.outages().forEach((service, outage) -> {
            boolean isNeeded = needed.contains(service) || (!outage.isOngoing() && outage.isMissed());
            if (isNeeded && diagnoser.keepsFailing(service)) {
                all.put(service, outage.downtime(seen.now()));
            } else if (isNeeded && outage.isOngoing()) {
                all.put(service, outage.length(seen.now()));
            }
        });
        return all;
    }
}
