package io.gossipdiscovery.calls.internal.diagnosis;

import static io.gossipdiscovery.internal.report.Sentences.byName;

import io.gossipdiscovery.calls.internal.metrics.MemberCounts.Served;
import io.gossipdiscovery.calls.internal.metrics.ServedRequests.Failure;
import io.gossipdiscovery.calls.internal.metrics.ServedRequests.RecentFailures;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;

/** Says what fails, from the latest failures that the instances of a service remember. */
final class FailureSummary {

    private FailureSummary() {}

    /**
     * Returns a sentence such as "Mostly POST /payments/{id}: 500, SQLException.", or an empty
     * string if no failure is known.
     *
     * @param age the seconds to look back
     */
    static String of(List<Served> instances, IntPredicate hasStatus, int age) {
        List<Failure> all = new ArrayList<>();
        for (Served instance : instances) {
            for (RecentFailures it : instance.failures()) {
                if (hasStatus.test(it.kind().status())) {
                    it.ages().stream().filter(seconds -> seconds < age).forEach(any -> all.add(it.kind()));
                }
            }
        }
        if (all.isEmpty()) {
            return "";
        }
        List<Failure> sameCause = commonest(all, Failure::cause);
        List<Failure> sameRoute = commonest(sameCause, Failure::text);
        Failure it = sameRoute.get(0);
        if (2 * sameRoute.size() > all.size()) {
            return "Mostly " + it.text() + ".";
        }
        return 2 * sameCause.size() > all.size()
                ? "Mostly " + it.cause() + ", on several routes."
                : "For example, " + it.text() + ".";
    }

    private static List<Failure> commonest(List<Failure> all, Function<Failure, String> key) {
        return Collections.max(byName(all.stream(), key).values(), Comparator.comparingInt(List::size));
    }
}
