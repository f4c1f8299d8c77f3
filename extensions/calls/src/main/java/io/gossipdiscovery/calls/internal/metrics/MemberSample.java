package io.gossipdiscovery.calls.internal.metrics;

import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The members that a survey asks, and for how many members each of them stands. Immutable.
 *
 * <p>The sample is stratified. Members are alike if they run the same version of an application,
 * except that those in their first minute form a group of their own, because they have counted
 * less. Each group contributes its oldest member, which remembers the most calls, and its newest
 * one, which shows a bad release first. The rest of the sample is filled by round robin.
 */
public final class MemberSample {

    /** How many members are asked, unless two of each group are more. */
    public static final int SIZE = 64;

    /** The size of the sample even if there are more groups, some of which it then lacks. */
    public static final int MAX_SIZE = 256;

    private final int population;
    private final List<Member> members;
    private final Map<NodeId, Double> weights = new HashMap<>();

    private record Group(String application, String version, boolean isYoung) {
        static Group of(Member member, Instant now) {
            return new Group(
                    applicationOf(member).toLowerCase(Locale.ROOT),
                    versionOf(member),
                    member.id().started().plusSeconds(CallSeries.MINUTE).isAfter(now));
        }
    }

    /**
     * Chooses a sample.
     *
     * @param isRequired says which members are asked in any case
     */
    public MemberSample(List<Member> all, Catalog catalog, Predicate<Member> isRequired, Instant now) {
        List<Member> running = all.stream()
                .filter(it -> mayRun(it, catalog))
                .sorted(Comparator.comparing((Member it) -> it.instances().isEmpty())
                        .thenComparingLong(it -> it.id().generation()))
                .toList();
        population = running.size();
        Collection<List<Member>> groups = running.stream()
                .collect(Collectors.groupingBy(it -> Group.of(it, now)))
                .values();
        Map<NodeId, Integer> turns = new HashMap<>();
        groups.forEach(it -> assignTurns(it, turns));
        long size = Math.min(
                MAX_SIZE,
                Math.max(SIZE, turns.values().stream().filter(it -> it < 2).count()));
        Set<NodeId> chosen = Stream.concat(
                        running.stream().filter(isRequired),
                        running.stream()
                                .sorted(Comparator.comparing(it -> turns.get(it.id())))
                                .limit(size))
                .map(Member::id)
                .collect(Collectors.toSet());
        members = running.stream().filter(it -> chosen.contains(it.id())).toList();
        for (List<Member> group : groups) {
            List<NodeId> asked =
                    group.stream().map(Member::id).filter(chosen::contains).toList();
            asked.forEach(it -> weights.put(it, (double) group.size() / asked.size()));
        }
    }

    /** Alternates between the oldest and the newest member. Silent members come last. */
    private static void assignTurns(List<Member> oldestFirst, Map<NodeId, Integer> turns) {
        List<Member> replying =
                oldestFirst.stream().filter(MemberSample::isReplying).toList();
        int turn = 0;
        for (; turn < replying.size(); turn++) {
            turns.put(
                    replying.get(turn % 2 == 0 ? turn / 2 : replying.size() - 1 - turn / 2)
                            .id(),
                    turn);
        }
        for (Member it : oldestFirst) {
            if (!isReplying(it)) {
                turns.put(it.id(), turn++);
            }
        }
    }

    /** Returns the number of members that may be running. */
    public int population() {
        return population;
    }

    public List<Member> members() {
        return members;
    }

    public double weightOf(Member member) {
        return weights.getOrDefault(member.id(), 1.0);
    }

    /**
     * A member that was declared dead may still run and call while the catalog has its instance.
     */
    private static boolean mayRun(Member member, Catalog catalog) {
        return member.status().isLive()
                || member.status() == MemberStatus.DEAD
                        && serviceOf(member).stream()
                                .flatMap(it -> catalog.all(it).stream())
                                .anyMatch(it -> it.node().equals(member.id()));
    }

    public static boolean isReplying(Member member) {
        return member.status().isLive() && !member.isUnresponsive();
    }

    public static Optional<String> serviceOf(Member member) {
        return member.firstInstance().map(Instance::service);
    }

    /** Until a member without a service has responded, it counts as an application of its own. */
    public static String applicationOf(Member member) {
        return serviceOf(member).orElse(member.name());
    }

    static String versionOf(Member member) {
        return member.firstInstance().map(Instance::version).orElse("");
    }
}
