package io.gossipdiscovery.internal.report;

import static io.gossipdiscovery.internal.report.Sentences.byName;
import static io.gossipdiscovery.internal.report.Sentences.names;

import io.gossipdiscovery.internal.balancer.CallSeries;
import io.gossipdiscovery.internal.balancer.Symptom;
import io.gossipdiscovery.model.ProblemKind;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A {@link Finding} about the calls to one service, and whose calls these are.
 *
 * @param affected the members that have had such calls
 * @param spared the members whose calls are good meanwhile. If there are none, the finding is about
 *     the sum of all calls to the service
 */
record BadCalls(
        String service, Finding finding, List<MemberCalls> affected, List<MemberCalls> spared) {

    /**
     * Judges the calls to a service. Their sum can hide one application or one member, so these are
     * judged as well.
     */
    static Optional<BadCalls> among(List<MemberCalls> all, Measure measure) {
        if (all.stream().noneMatch(it -> it.hasBadCalls(measure, CallSeries.SECONDS))) {
            return Optional.empty();
        }
        List<MemberCalls> suspects =
                byName(all.stream(), MemberCalls::application).values().stream()
                        .flatMap(it -> suspectsIn(it, measure).stream())
                        .toList();
        return standingOut(suspects, all, measure)
                .or(() -> judge(all, measure).map(it -> of(it, all, List.of())));
    }

    /**
     * Returns the members of an application whose calls may be bad. If most calls of some members
     * fail while their siblings succeed, only those members are returned.
     */
    private static List<MemberCalls> suspectsIn(List<MemberCalls> application, Measure measure) {
        Predicate<MemberCalls> mostlyFails =
                it -> judge(List.of(it), measure).filter(Finding::isSevere).isPresent();
        List<MemberCalls> single =
                measure == Measure.ERRORS
                        ? application.stream().filter(mostlyFails).toList()
                        : List.of();
        boolean isWhole =
                standingOut(single, application, measure).isEmpty()
                        && judge(application, measure).isPresent();
        return isWhole ? application : single;
    }

    private static Optional<Finding> judge(List<MemberCalls> some, Measure measure) {
        return Finding.in(MemberCalls.sum(some), measure);
    }

    /**
     * Returns the finding about some members, if the calls of the others are good meanwhile, beyond
     * chance.
     */
    private static Optional<BadCalls> standingOut(
            List<MemberCalls> some, List<MemberCalls> all, Measure measure) {
        List<MemberCalls> others = all.stream().filter(it -> !some.contains(it)).toList();
        return judge(some, measure)
                .filter(
                        it -> {
                            Share meanwhile = during(it, others);
                            return meanwhile.value() < Finding.MIN_ERRORS
                                    && meanwhile.evidenceOfDifference(it.change().now())
                                            > Share.SIGNIFICANT
                                    && !haveRecovered(it, others);
                        })
                .map(it -> of(it, some, others));
    }

    /**
     * Returns whether the other members have had the same outage. It has then ended, and a member
     * that has hardly called since does not know that yet.
     */
    private static boolean haveRecovered(Finding finding, List<MemberCalls> others) {
        List<Share> shares = sharesDuring(finding, others);
        return IntStream.range(0, shares.size())
                .anyMatch(
                        i -> Finding.exceedsStandard(Share.sum(shares.subList(i, shares.size()))));
    }

    private static BadCalls of(
            Finding finding, List<MemberCalls> judged, List<MemberCalls> others) {
        int age = Math.max(finding.change().now().toAge(), finding.change().before().fromAge());
        return new BadCalls(
                judged.get(0).service(),
                finding,
                judged.stream().filter(it -> it.hasBadCalls(finding.measure(), age)).toList(),
                others.stream().filter(it -> during(finding, List.of(it)).calls() > 0).toList());
    }

    private static Share during(Finding finding, List<MemberCalls> some) {
        return Share.sum(sharesDuring(finding, some));
    }

    private static List<Share> sharesDuring(Finding finding, List<MemberCalls> some) {
        return finding.measure().sharesOf(MemberCalls.sum(some)).stream()
                .filter(it -> it.fromAge() < finding.change().now().toAge())
                .toList();
    }

    List<String> callers() {
        return affected.stream().map(MemberCalls::application).distinct().toList();
    }

    private Symptom latestError() {
        return Collections.min(affected, Comparator.comparingLong(it -> it.callee().idleMillis()))
                .callee()
                .latestError();
    }

    ProblemKind kind() {
        return finding.measure().kind;
    }

    /** Returns whether the calls are slow or time out. */
    boolean areLate() {
        return kind() == ProblemKind.CALLS_SLOW
                || kind() == ProblemKind.CALLS_FAIL && latestError() == Symptom.TIMEOUT;
    }

    /**
     * Returns whether most calls of one application fail, while other calls to the service succeed.
     * Timeouts do not count, because the others may only be more patient.
     */
    boolean isOfCaller() {
        return finding.isSevere() && !spared.isEmpty() && callers().size() == 1 && !areLate();
    }

    /** Returns the service, application or member to look at. */
    String subject() {
        if (!isOfCaller()) {
            return service;
        }
        return affected.size() == 1 ? namesOf(affected, spared) : callers().get(0);
    }

    String summary() {
        return finding.summary(
                (spared.isEmpty() ? "" : "from " + namesOf(affected, spared) + " ")
                        + "to "
                        + service);
    }

    String detail() {
        return finding.evidence(latestError())
                + (spared.isEmpty()
                        ? " This affects " + namesOf(affected, spared) + "."
                        : " Of the calls from %s, %s %s."
                                .formatted(
                                        namesOf(spared, affected),
                                        during(finding, spared).percentage(),
                                        finding.measure().verb(false)));
    }

    /** Names a member instead of its application if that also has a member on the other side. */
    private static String namesOf(List<MemberCalls> side, List<MemberCalls> otherSide) {
        Set<String> divided = byName(otherSide.stream(), MemberCalls::application).keySet();
        return names(
                side.stream()
                        .map(
                                it ->
                                        divided.contains(it.application())
                                                ? it.member().name()
                                                : it.application()));
    }
}
