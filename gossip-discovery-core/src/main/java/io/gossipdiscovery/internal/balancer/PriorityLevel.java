package io.gossipdiscovery.internal.balancer;

import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.function.Function;

/**
 * A group of instances that share calls equally while they are healthy. They have the same site,
 * priority and rank (the order of preference within a priority). Guarded by the lock of the {@link
 * Caller}.
 *
 * <p>Instances are chosen by round robin. A call is redirected to a sibling (another instance of
 * the group) only if the chosen instance performs worse or has a backlog. An instance therefore
 * cannot attract calls by returning errors quickly. The sibling must also be better and have spare
 * capacity, so that healthy instances are not overloaded with the calls of an outlier.
 */
public final class PriorityLevel<T> {
    /**
     * Maximum number of other instances that are considered when a call is redirected from a slow
     * or failing one. The limit keeps the cost of a choice constant.
     */
    private static final int MAX_ASKED = 5;

    /**
     * The probability of picking the next instance at random instead of by round robin. It applies
     * each time a call is redirected away from an instance that looks faulty or busy.
     *
     * <p>Round robin itself can make an instance look faulty. Suppose that an application
     * alternates between a POST that succeeds and a GET that returns 404. With two instances, the
     * same instance gets every GET. An occasional random pick breaks that pattern.
     */
    private static final double RANDOM_PICK_CHANCE = 0.5;

    /**
     * The largest difference between the {@linkplain OutlierDetector#suspicion(long) suspicion
     * scores} of two instances that is treated as noise. An instance's score rises with its failed
     * or slow calls. A difference up to this value does not move calls to the better instance.
     */
    private static final double TOLERATED_SUSPICION = 1;

    /** An instance together with its call statistics. */
    record Member<T>(Candidate<T> candidate, InstanceRecord record) {}

    final List<Member<T>> members;

    /**
     * The two sublevels of this priority level. The first has the instances in the caller's
     * preferred zone, and the second has all others. The list is empty if either sublevel would
     * have no instances.
     */
    final List<PriorityLevel<T>> zones;

    /**
     * Whether this is a sublevel that was created by splitting a priority level by availability
     * zone. See {@link #zones}.
     */
    final boolean isZone;

    private PriorityLevel(List<Member<T>> members, boolean isZone) {
        this.members = members;
        this.isZone = isZone;
        List<Member<T>> near = members.stream().filter(it -> it.candidate.isInZone()).toList();
        if (near.isEmpty() || near.size() == members.size()) {
            zones = List.of();
        } else {
            List<Member<T>> far = members.stream().filter(it -> !it.candidate.isInZone()).toList();
            zones = List.of(new PriorityLevel<>(near, true), new PriorityLevel<>(far, true));
        }
    }

    /**
     * Groups the instances by site, priority and rank (the order of preference within a priority).
     * Returns the groups in the order in which they get calls.
     */
    static <T> List<PriorityLevel<T>> of(List<Member<T>> members) {
        return split(members, Member::candidate).stream()
                .map(it -> new PriorityLevel<>(it, false))
                .toList();
    }

    /**
     * Groups the elements into priority levels. Elements share a level if their {@link Candidate}s
     * have the same site, priority and rank (the order within a priority). The levels are sorted by
     * priority and then by rank. Levels that differ only in their site keep their original order.
     */
    static <E> List<List<E>> split(List<E> elements, Function<E, Candidate<?>> candidate) {
        List<List<E>> levels = new ArrayList<>();
        for (E element : elements) {
            int index = levels.size() - 1;
            while (index >= 0
                    && !isSameLevel(
                            candidate.apply(element), candidate.apply(levels.get(index).get(0)))) {
                index--;
            }
            if (index < 0) {
                index = levels.size();
                levels.add(new ArrayList<>());
            }
            levels.get(index).add(element);
        }
        levels.sort(
                Comparator.comparing(
                        level -> candidate.apply(level.get(0)),
                        Comparator.<Candidate<?>, Priority>comparing(Candidate::priority)
                                .thenComparingInt(Candidate::rank)));
        return levels;
    }

    /**
     * Selects the instances for a client that ignores priorities and spreads calls evenly over a
     * list. The result contains the highest-priority instances.
     *
     * <p>An operator can lower a site's weight to send it fewer calls, but a plain list cannot
     * express that. Such a site is therefore left out if a site with a higher weight is available.
     */
    public static <E> List<E> preferred(List<E> all, Function<E, Candidate<?>> candidate) {
        int weight =
                all.stream()
                        .map(candidate)
                        .filter(it -> it.priority() != Priority.LAST_RESORT)
                        .mapToInt(Candidate::siteWeight)
                        .max()
                        .orElse(0);
        List<List<E>> levels =
                split(
                        all.stream()
                                .filter(it -> candidate.apply(it).siteWeight() >= weight)
                                .toList(),
                        candidate);
        return levels.isEmpty() ? List.of() : levels.get(0);
    }

    private static boolean isSameLevel(Candidate<?> one, Candidate<?> other) {
        return one.priority() == other.priority()
                && one.rank() == other.rank()
                && one.site().equals(other.site());
    }

    Priority priority() {
        return members.get(0).candidate.priority();
    }

    String site() {
        return members.get(0).candidate.site();
    }

    int siteWeight() {
        return members.get(0).candidate.siteWeight();
    }

    /** Returns the best {@link HealthScore} among the instances, from 0 to 1. */
    double health(long nowNanos) {
        double best = 0;
        for (int i = 0; i < members.size() && best < 1; i++) {
            best = Math.max(best, members.get(i).record.health.at(nowNanos));
        }
        return best;
    }

    /** Returns the average failure rate of the instances in this priority level. */
    double failureRate() {
        double sum = 0;
        for (Member<T> member : members) {
            sum += member.record.health.failureRate();
        }
        return sum / members.size();
    }

    /**
     * Returns whether these instances decline a far larger share of their requests than the
     * instances of {@code other}. If so, they cannot take over the calls of {@code other}. A
     * request is declined if it is answered but not served, as when a proxy without a matching
     * route returns 404.
     */
    boolean declinesMoreThan(PriorityLevel<?> other) {
        return declineRate() > other.declineRate() + HealthScore.MAX_EXTRA_DECLINE_RATE;
    }

    private double declineRate() {
        double sum = 0;
        for (Member<T> member : members) {
            sum += member.record.health.declineRate();
        }
        return sum / members.size();
    }

    boolean hasOnly(Collection<Target> targets) {
        return !targets.isEmpty()
                && members.stream().allMatch(it -> targets.contains(it.record.target));
    }

    /**
     * Advances the round robin, and returns the index in {@code members} of the next instance that
     * is not excluded. If all instances are excluded, the exclusions are ignored.
     */
    int nextRoundRobin(Collection<Target> excluded, DoubleSupplier random) {
        InstanceRecord keeper = members.get(0).record;
        // As in Spring's round robin, a list with a single instance does not advance the counter.
        int index = 0;
        if (members.size() > 1) {
            index =
                    keeper.picksRandomlyNext
                            ? (int) (random.getAsDouble() * members.size())
                            : keeper.roundRobinCounter++;
            keeper.picksRandomlyNext = false;
        }
        int first = Math.floorMod(index, members.size());
        for (int i = 0; i < members.size(); i++) {
            int position = (first + i) % members.size();
            if (!excluded.contains(members.get(position).record.target)) {
                return position;
            }
        }
        return first;
    }

    /**
     * Returns the instance that round robin chose at {@code position}, unless it performs badly or
     * has a backlog and a better instance has spare capacity. In that case, returns the better
     * instance.
     */
    Member<T> handOver(
            int position, Collection<Target> excluded, DoubleSupplier random, long nowNanos) {
        InstanceRecord own = members.get(position).record;
        double suspicion = own.detector.suspicion(nowNanos);
        boolean hasBacklog = own.limiter.hasBacklog(nowNanos);
        int siblings = members.size() - 1;
        if (siblings == 0 || suspicion <= TOLERATED_SUSPICION && !hasBacklog) {
            return members.get(position);
        }
        // Redirect the call if this instance's suspicion score exceeds another instance's by more
        // than a margin. The margin is random, so that traffic shifts gradually: an instance keeps
        // all its calls at a difference of 1, about 37 % at 2, and about 14 % at 3.
        double margin = TOLERATED_SUSPICION - Math.log(1 - random.getAsDouble());
        int first = (int) (random.getAsDouble() * siblings);
        for (int i = 0; i < Math.min(MAX_ASKED, siblings); i++) {
            int offset =
                    siblings > MAX_ASKED
                            ? (int) (random.getAsDouble() * siblings)
                            : (first + i) % siblings;
            Member<T> sibling = members.get((position + 1 + offset) % members.size());
            InstanceRecord other = sibling.record;
            double difference = suspicion - other.detector.suspicion(nowNanos);
            boolean isLessBusy =
                    hasBacklog
                            && difference >= -TOLERATED_SUSPICION
                            && other.limiter.running(nowNanos) < own.limiter.running(nowNanos);
            if ((difference > margin || isLessBusy)
                    && other.limiter.canTakeOver(nowNanos)
                    && !excluded.contains(other.target)) {
                members.get(0).record.picksRandomlyNext |=
                        random.getAsDouble() < RANDOM_PICK_CHANCE;
                return sibling;
            }
        }
        return members.get(position);
    }
}
