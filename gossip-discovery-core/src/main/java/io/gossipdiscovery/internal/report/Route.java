package io.gossipdiscovery.internal.report;

import io.gossipdiscovery.internal.balancer.RecentCalls.Summary;
import io.gossipdiscovery.internal.balancer.Streak;
import io.gossipdiscovery.internal.balancer.Symptom;
import io.gossipdiscovery.internal.report.CallReport.Callee;
import io.gossipdiscovery.model.Member;

import java.util.List;
import java.util.function.Predicate;

/**
 * The calls of one application to one service, and whether they work.
 *
 * @param all what each member of the application has reported
 * @param troubled those of them whose latest calls go wrong, beyond chance
 */
record Route(String caller, String service, List<Report> all, List<Report> troubled) {

    /** What one member reports about its calls to the service. */
    record Report(Member member, String application, Callee callee) {
        Streak streak() {
            return callee.streak();
        }
    }

    /**
     * Judges the calls of an application.
     *
     * @param hasNoInstance whether the catalog confirms that calls can find no instance
     */
    static Route of(String caller, String service, List<Report> all, boolean hasNoInstance) {
        List<Report> failed = having(all, it -> it.length() > 0 && it.symptom() != Symptom.SLOW);
        List<Report> slow = having(all, it -> it.length() > 0 && it.symptom() == Symptom.SLOW);
        List<Report> failing =
                areConclusive(failed, all)
                        ? failed
                        : having(
                                failed,
                                it ->
                                        it.isFailing()
                                                || hasNoInstance
                                                        && it.symptom() == Symptom.NO_INSTANCE);
        return new Route(
                caller,
                service,
                all,
                failing.isEmpty() && areConclusive(slow, all) ? slow : failing);
    }

    private static List<Report> having(List<Report> reports, Predicate<Streak> test) {
        return reports.stream().filter(it -> test.test(it.streak())).toList();
    }

    /**
     * Few calls may be spread over many members. Their streaks then count together, unless a call
     * has succeeded in the meantime.
     */
    private static boolean areConclusive(List<Report> some, List<Report> all) {
        long began = some.stream().mapToLong(it -> it.streak().beganMillis()).max().orElse(0);
        return Streak.isConclusive(some.stream().mapToLong(it -> it.streak().length()).sum(), began)
                && all.stream().allMatch(it -> it.streak().workedMillis() >= began);
    }

    /** Returns whether calls fail, as opposed to working or being only slow. */
    boolean isFailing() {
        return !troubled.isEmpty() && troubled.get(0).streak().symptom() != Symptom.SLOW;
    }

    static Summary sum(List<Report> reports) {
        return reports.stream()
                .map(it -> it.callee.calls())
                .reduce(Summary::plus)
                .orElse(new Summary(0, 0, 0, 0));
    }
}
