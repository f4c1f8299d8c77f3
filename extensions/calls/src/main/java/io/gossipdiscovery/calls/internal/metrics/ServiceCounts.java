package io.gossipdiscovery.calls.internal.metrics;

import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.calls.internal.metrics.MemberCounts.Called;
import io.gossipdiscovery.calls.internal.metrics.MemberCounts.Served;
import io.gossipdiscovery.internal.report.Sentences;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the callers and the instances of one service have counted. One of the groups may be empty.
 *
 * @param hasUncountedCallers whether some member calls the service without counting
 */
public record ServiceCounts(
        String service, MemberGroup<Called> callers, MemberGroup<Served> instances, boolean hasUncountedCallers) {

    /** The two counts of the same requests differ by less than this factor. */
    private static final double SAME_TRAFFIC = 1.1;

    /** Groups counts by their service, in alphabetical order. */
    public static List<ServiceCounts> of(Stream<MemberCounts> all, Predicate<String> hasUncountedCallers) {
        return Sentences.byName(all, MemberCounts::service).entrySet().stream()
                .map(it -> new ServiceCounts(
                        it.getKey(),
                        MemberGroup.dividedBy(Called::application, only(Called.class, it.getValue())),
                        MemberGroup.dividedBy(Served::version, only(Served.class, it.getValue())),
                        hasUncountedCallers.test(it.getKey())))
                .toList();
    }

    private static <T> List<T> only(Class<T> type, List<MemberCounts> all) {
        return all.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /**
     * Returns whether the instances also serve clients that do not count, such as those of an
     * ingress.
     */
    public boolean hasOtherClients() {
        return callers.members().isEmpty()
                || hasUncountedCallers && !instances.members().isEmpty()
                || lastMinute(instances) > SAME_TRAFFIC * lastMinute(callers);
    }

    private static long lastMinute(MemberGroup<?> group) {
        return group.scaled().between(0, CallSeries.MINUTE).calls();
    }
}
