package io.gossipdiscovery.calls.internal.metrics;

import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.internal.report.Sentences;
import java.util.List;
import java.util.function.Function;

/**
 * Some callers or some instances of one service, with the sum of their counts.
 *
 * @param series what they have really counted
 * @param scaled the estimate for all members for which they stand. It has the same buckets
 * @param parts the applications of the callers or the versions of the instances, if the group has
 *     been divided
 */
public record MemberGroup<T extends MemberCounts>(
        List<T> members, CallSeries series, CallSeries scaled, List<MemberGroup<T>> parts) {

    public static <T extends MemberCounts> MemberGroup<T> of(List<T> members) {
        CallSeries series = CallSeries.sum(members, T::series, any -> 1);
        boolean isSample = members.stream().anyMatch(it -> it.weight() > 1);
        return new MemberGroup<>(
                members, series, isSample ? CallSeries.sum(members, T::series, T::weight) : series, List.of());
    }

    static <T extends MemberCounts> MemberGroup<T> dividedBy(Function<T, String> name, List<T> members) {
        List<MemberGroup<T>> parts = Sentences.byName(members.stream(), name).values().stream()
                .map(MemberGroup::of)
                .toList();
        return new MemberGroup<>(
                members,
                CallSeries.sum(parts, MemberGroup::series, any -> 1),
                CallSeries.sum(parts, MemberGroup::scaled, any -> 1),
                parts);
    }

    public T first() {
        return members.get(0);
    }
}
