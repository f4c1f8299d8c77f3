package io.gossipdiscovery.calls.internal.diagnosis;

import static io.gossipdiscovery.calls.internal.diagnosis.BadCallRate.NONE;
import static io.gossipdiscovery.calls.internal.diagnosis.BadCallRate.SIGNIFICANT;

import io.gossipdiscovery.calls.internal.metrics.MemberCounts;
import io.gossipdiscovery.calls.internal.metrics.MemberGroup;
import io.gossipdiscovery.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An {@link Anomaly} among some of the callers or instances of one service.
 *
 * @param affected the members that have had bad calls
 * @param spared the members whose calls are good meanwhile. If there are none, the anomaly is that
 *     of the sum of all members
 */
record GroupAnomaly<T extends MemberCounts>(Anomaly anomaly, List<T> affected, List<T> spared) {

    /**
     * Instances stand out from others that have errors too, if those have at most this part of
     * their rate. Callers do not, because a circuit breaker lowers the rate of an equally affected
     * one.
     */
    private static final double CLEARLY_BETTER = 0.2;

    /** Judges the sum of all members. */
    static <T extends MemberCounts> Optional<GroupAnomaly<T>> ofAll(MemberGroup<T> all, Metric metric) {
        return AnomalyDetector.among(all, metric).map(it -> of(it, all.members(), List.of()));
    }

    /**
     * Finds the parts or members of a group that do clearly worse than the others, which their sum
     * can hide.
     *
     * @param namesMember says whether an anomaly is enough to name a single member of a group
     */
    static <T extends MemberCounts> Optional<GroupAnomaly<T>> ofOutliers(
            MemberGroup<T> all, Metric metric, Predicate<Anomaly> namesMember) {
        List<T> suspects = new ArrayList<>();
        for (MemberGroup<T> part : all.parts()) {
            List<T> group = part.members();
            List<T> single = group.stream()
                    .filter(it -> metric == Metric.ERRORS
                            && group.size() > 1
                            && AnomalyDetector.in(it.series(), it.series(), metric)
                                    .filter(namesMember)
                                    .isPresent())
                    .toList();
            boolean isWholePart = all.parts().size() > 1
                    && AnomalyDetector.among(part, metric).isPresent()
                    && standingOut(single, group, metric).isEmpty();
            suspects.addAll(isWholePart ? group : single);
        }
        // If the rest has some errors too, one part may still be far worse.
        Stream<List<T>> alone =
                all.parts().stream().map(MemberGroup::members).filter(it -> suspects.contains(it.get(0)));
        return Stream.concat(Stream.of(suspects), alone)
                .flatMap(it -> standingOut(it, all.members(), metric).stream())
                .findFirst();
    }

    /** Returns the anomaly of some members, if the others do clearly better meanwhile. */
    private static <T extends MemberCounts> Optional<GroupAnomaly<T>> standingOut(
            List<T> some, List<T> all, Metric metric) {
        if (some.isEmpty() || some.size() == all.size()) {
            return Optional.empty();
        }
        Set<NodeId> ids = some.stream().map(it -> it.member().id()).collect(Collectors.toSet());
        List<T> others =
                all.stream().filter(it -> !ids.contains(it.member().id())).toList();
        double tolerated = some.get(0) instanceof MemberCounts.Served ? CLEARLY_BETTER : 0;
        return AnomalyDetector.among(MemberGroup.of(some), metric)
                .filter(it -> areSpared(it, it.threshold().ratesOf(MemberGroup.of(others)), tolerated))
                .map(it -> of(it, some, others));
    }

    /**
     * The others must have been good from the start. If they have had the same outage, it has
     * ended, and a member that has hardly had a call since does not know that yet.
     */
    private static boolean areSpared(Anomaly anomaly, List<BadCallRate> others, double tolerated) {
        BadCallRate own = anomaly.stated();
        BadCallRate meanwhile = NONE;
        for (int i = others.size() - 1; i >= 0; i--) {
            if (others.get(i).fromAge() < own.toAge()) {
                meanwhile = meanwhile.plus(others.get(i));
            }
            if (anomaly.threshold().isExceededBy(meanwhile)
                    && meanwhile.evidenceAbove(tolerated * own.value()) > BadCallRate.LIKELY) {
                return false;
            }
        }
        boolean isSimilar = anomaly.threshold().isReachedBy(meanwhile) && meanwhile.value() > tolerated * own.value();
        return !isSimilar && own.evidenceAbove(meanwhile) > SIGNIFICANT;
    }

    private static <T extends MemberCounts> GroupAnomaly<T> of(Anomaly anomaly, List<T> judged, List<T> others) {
        return new GroupAnomaly<>(
                anomaly,
                judged.stream()
                        .filter(it ->
                                anomaly.threshold().rateOf(it, anomaly.age()).bad() > 0 || !others.isEmpty())
                        .toList(),
                others.stream()
                        .filter(it -> anomaly.threshold()
                                        .rateOf(it, anomaly.stated().toAge())
                                        .calls()
                                > 0)
                        .toList());
    }

    /** Returns the rate of the spared members in the stated period. */
    BadCallRate meanwhile() {
        return BadCallRate.between(
                anomaly.threshold().ratesOf(MemberGroup.of(spared)),
                0,
                anomaly.stated().toAge());
    }
}
