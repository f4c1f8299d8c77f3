package io.gossipdiscovery.internal.calls.diagnosis;

import static io.gossipdiscovery.internal.report.Sentences.names;
import static java.util.Collections.frequency;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.calls.balancer.CallCounts;
import io.gossipdiscovery.internal.calls.balancer.CallSeries;
import io.gossipdiscovery.internal.calls.balancer.InstanceFault;
import io.gossipdiscovery.internal.calls.diagnosis.RateComparison.Status;
import io.gossipdiscovery.internal.calls.metrics.CallGraph.FaultyInstance;
import io.gossipdiscovery.internal.calls.metrics.CallGraph.Metrics;
import io.gossipdiscovery.internal.calls.metrics.MemberCounts;
import io.gossipdiscovery.internal.calls.metrics.MemberCounts.Called;
import io.gossipdiscovery.internal.calls.metrics.MemberCounts.Served;
import io.gossipdiscovery.internal.calls.metrics.MemberGroup;
import io.gossipdiscovery.internal.calls.metrics.ServedRequests.Failure;
import io.gossipdiscovery.internal.report.Sentences;
import io.gossipdiscovery.internal.report.history.TerminatedInstance;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares a new version of a service with the others that are running, from its first request on.
 * Harm rejects the version, and a smaller excess of bad calls delays it. It passes only on evidence,
 * so a version that is cold, starved of calls or silent is undecided.
 *
 * @param minRequests how many requests the version must have served without a server or client error
 */
public record CanaryCheck(String service, String version, int minRequests) {

    /** For how many seconds each instance must have served, so that a recurring fault can show. */
    private static final int MIN_SECONDS = 90;

    /** By how much the share of slow requests may exceed that of the other versions. */
    private static final double SLOW_MARGIN = 0.05;

    /**
     * A crash counts against its version for this time, because the new process starts without
     * errors.
     */
    private static final Duration CRASH_MEMORY = Duration.ofMinutes(5);

    /** The order is part of the wire format. */
    public enum Verdict {
        UNDECIDED,
        PASSED,
        REJECTED
    }

    /**
     * The state of a check.
     *
     * @param message the reason for the verdict. After a pass, it also says what was not checked
     * @param canary what the version has served in the compared period
     * @param others the same for the sampled instances of all other versions
     */
    public record Result(Verdict verdict, String message, Metrics canary, Metrics others) {
        public static final Result NOT_ASKED = new Result(
                Verdict.UNDECIDED,
                "The node could not ask the members. To ask another node, use --seed.",
                Metrics.NONE,
                Metrics.NONE);
    }

    /**
     * What a survey has found.
     *
     * @param callers the applications that call the service, whether or not they count their calls
     * @param silent the names of the live members that have not answered. Any of them may be a
     *     caller that avoids the version
     */
    record Evidence(
            Catalog catalog,
            List<Served> served,
            List<Called> called,
            Set<String> callers,
            List<FaultyInstance> avoided,
            List<String> silent,
            List<TerminatedInstance> crashes,
            Instant now) {}

    /** A reason to reject the version if it is harm, and otherwise to delay it. */
    private record Objection(boolean isHarm, String message) {}

    /** Returns whether a member runs the version, so that a survey must ask it. */
    public boolean includes(Member member) {
        return member.instances().stream().anyMatch(this::isCanary);
    }

    private boolean isCanary(Instance it) {
        return it.service().equalsIgnoreCase(service) && it.version().equals(version);
    }

    Result evaluate(Evidence found) {
        Catalog catalog = found.catalog;
        List<Served> served = found.served;
        List<CatalogEntry> all = catalog.all(service).stream()
                .filter(it -> it.site().isEmpty() && !it.isDraining())
                .toList();
        List<CatalogEntry> canaries = all.stream()
                .filter(it -> it.instance().version().equals(version))
                .toList();
        List<CatalogEntry> rest =
                all.stream().filter(it -> !canaries.contains(it)).toList();
        MemberGroup<Served> canary = MemberGroup.of(countedBy(canaries, served));
        CallSeries ours = canary.series();
        CallSeries theirs = sum(countedBy(rest, served));
        List<Called> ourCalls = countedBy(canaries, found.called);
        int age =
                ours.buckets().stream().mapToInt(CallSeries.Bucket::toAge).max().orElse(CallSeries.MINUTE);
        Map<String, CallSeries> callers = byService(served.stream()
                .filter(it -> found.callers.contains(it.service()))
                .toList());
        callers.values().removeIf(it -> it.between(age, CallSeries.SECONDS).calls() == 0);

        List<Objection> objections = new ArrayList<>(inRequests(canary, theirs, age));
        objections.addAll(inCalls(ourCalls, countedBy(rest, found.called), theirs, age));
        objections.addAll(inCallers(callers, theirs, age));
        Optional<String> harm = crash(found)
                .or(() -> objections.stream()
                        .filter(Objection::isHarm)
                        .map(Objection::message)
                        .findFirst());
        Optional<String> reason = harm.or(() -> missingVersion(canaries, rest, catalog))
                .or(() -> objections.stream().map(Objection::message).findFirst())
                .or(() -> slowness(ours, theirs, age))
                .or(() -> unusualFailure(latestErrors(canary.members()), latestErrors(countedBy(rest, served))))
                .or(() -> silence(found.silent))
                .or(() -> canaries.stream()
                        .flatMap(it -> unproven(it, served, found.avoided).stream())
                        .findFirst())
                .or(() -> tooFewRequests(ours.between(0, age), theirs.between(0, age)));
        return new Result(
                harm.isPresent() ? Verdict.REJECTED : reason.isPresent() ? Verdict.UNDECIDED : Verdict.PASSED,
                reason.orElse(name() + " does no worse than the other versions."
                        + (ourCalls.isEmpty() ? " Its own calls were not checked, because it has counted none." : "")
                        + (callers.isEmpty()
                                ? " Its callers were not checked, because none has reported earlier requests."
                                : "")),
                Metrics.of(ours.between(0, age), age, ours.waiting()),
                Metrics.of(theirs.between(0, age), age, theirs.waiting()));
    }

    private String name() {
        return service + " " + version;
    }

    private static <T extends MemberCounts> List<T> countedBy(List<CatalogEntry> entries, List<T> all) {
        Set<NodeId> nodes = entries.stream()
                .filter(it -> !it.isExternal())
                .map(CatalogEntry::node)
                .collect(Collectors.toSet());
        return all.stream().filter(it -> nodes.contains(it.member().id())).toList();
    }

    private static CallSeries sum(List<? extends MemberCounts> all) {
        return MemberGroup.of(all).series();
    }

    private static Map<String, CallSeries> byService(List<? extends MemberCounts> all) {
        Map<String, CallSeries> sums = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Sentences.byName(all.stream(), MemberCounts::service).forEach((name, it) -> sums.put(name, sum(it)));
        return sums;
    }

    private Optional<String> crash(Evidence found) {
        return found.crashes.stream()
                .filter(it ->
                        isCanary(it.instance()) && it.at().plus(CRASH_MEMORY).isAfter(found.now))
                .findAny()
                .map(it -> it.instance().name()
                        + " has crashed or stopped replying in the last five minutes. Look at its log.");
    }

    private static Optional<String> silence(List<String> silent) {
        return silent.isEmpty()
                ? Optional.empty()
                : Optional.of("No answer has come from "
                        + names(silent.stream())
                        + ". To check the gossip ports, run: gossip reach");
    }

    private Optional<String> missingVersion(List<CatalogEntry> canaries, List<CatalogEntry> rest, Catalog catalog) {
        if (canaries.isEmpty() && rest.isEmpty()) {
            return Optional.of(service + " has no instance." + Sentences.suggestion(service, catalog.services()));
        }
        if (canaries.isEmpty()) {
            return Optional.of(
                    "No instance of %s is running, only of %s. Has it started, and is its spring.application.version set?"
                            .formatted(
                                    name(),
                                    names(rest.stream()
                                            .map(it -> "'" + it.instance().version() + "'"))));
        }
        return rest.isEmpty()
                ? Optional.of(
                        "There is no other version to compare "
                                + name()
                                + " with. Keep the old instances running, and give each build its own spring.application.version.")
                : Optional.empty();
    }

    private List<Objection> inRequests(MemberGroup<Served> canary, CallSeries theirs, int age) {
        List<Objection> all = new ArrayList<>();
        for (Status status : Status.values()) {
            String text = name() + " has more " + status.text + " than the other versions";
            status.excess(canary.series(), theirs, age).ifPresent(it -> {
                String detail = FailureSummary.of(canary.members(), code -> code / 100 == status.firstDigit, age);
                all.add(new Objection(it.isHarm(), (text + ": " + it.counts() + ". " + detail).strip()));
            });
        }
        return all;
    }

    /** The errors of a service that only the new version calls are compared with those that the others serve. */
    private List<Objection> inCalls(List<Called> ours, List<Called> theirs, CallSeries served, int age) {
        List<Objection> all = new ArrayList<>();
        Map<String, CallSeries> usual = byService(theirs);
        byService(ours).forEach((callee, calls) -> {
            for (Status status : Status.values()) {
                CallSeries baseline = usual.getOrDefault(callee, status == Status.ERROR ? served : CallSeries.EMPTY);
                String text = name() + " gets more " + status.text + " from " + callee + " than the other versions";
                status.excess(calls, baseline, age)
                        .ifPresent(it -> all.add(new Objection(it.isHarm(), text + ": " + it.counts() + ".")));
            }
        });
        return all;
    }

    /**
     * Compares each caller with its own past. A rise is harm only if it shows in the version's first
     * half minute, and if the other versions have not become worse too.
     */
    private List<Objection> inCallers(Map<String, CallSeries> callers, CallSeries theirs, int age) {
        List<Objection> all = new ArrayList<>();
        CallCounts recent = theirs.between(0, age);
        CallCounts usual = theirs.between(age, CallSeries.SECONDS);
        boolean isOutage = isSlower(recent, usual)
                || Stream.of(Status.values())
                        .anyMatch(it -> it.excess(recent, usual).isPresent());
        callers.forEach((caller, series) -> {
            CallCounts before = series.between(age, CallSeries.SECONDS);
            CallCounts first = series.between(age - CallSeries.STEP_SECONDS, age);
            boolean isCause = !isOutage && Status.ERROR.excess(first, before).isPresent();
            String text = "The caller " + caller + " has more errors than before " + name() + " became ready: ";
            Status.ERROR
                    .excess(series.between(0, age), before)
                    .ifPresent(it -> all.add(new Objection(isCause && it.isHarm(), text + it.counts() + ".")));
        });
        return all;
    }

    /**
     * Looks for a kind of failure that has a greater share of the version's latest errors. A caller
     * that avoids the version lets a broken endpoint fail too rarely to raise the error rate.
     */
    private Optional<String> unusualFailure(List<Failure> ours, List<Failure> theirs) {
        return ours.stream()
                .distinct()
                .filter(it -> RateComparison.of(frequency(ours, it), ours.size(), frequency(theirs, it), theirs.size())
                        .isExcess(0))
                .findFirst()
                .map(it -> name() + " has an error that is unusual for the other versions: " + it.text() + ".");
    }

    private static List<Failure> latestErrors(List<Served> instances) {
        return instances.stream()
                .flatMap(it -> it.failures().stream())
                .flatMap(it -> it.ages().stream().map(any -> it.kind()))
                .filter(it -> it.status() >= 500)
                .toList();
    }

    /** Judges only the last minute and the requests that still wait, so that a cold start is forgiven. */
    private Optional<String> slowness(CallSeries ours, CallSeries theirs, int age) {
        CallCounts own = ours.between(2, age);
        CallCounts usual = theirs.between(2, age);
        if (RateComparison.of(
                        own.waiting(), own.waiting() + own.calls(), usual.waiting(), usual.waiting() + usual.calls())
                .isExcess(0)) {
            return Optional.of(name() + " leaves more requests unanswered than the other versions.");
        }
        return isSlower(ours.between(0, CallSeries.MINUTE), theirs.between(0, CallSeries.MINUTE))
                ? Optional.of(name() + " has a higher latency than the other versions.")
                : Optional.empty();
    }

    /**
     * Returns whether, for some bound from 250 ms, more requests exceed it than exceed half of it
     * on the others.
     */
    private static boolean isSlower(CallCounts ours, CallCounts theirs) {
        return theirs.timed() > 0
                && IntStream.range(CallCounts.QUARTER_SECOND_BIN, CallCounts.BINS)
                        .anyMatch(bin -> rate(ours.slowerThan(bin), ours.timed())
                                > rate(theirs.slowerThan(bin - 1), theirs.timed()) + SLOW_MARGIN);
    }

    /** The sum of the version can hide an instance that gets no calls. */
    private static Optional<String> unproven(CatalogEntry entry, List<Served> served, List<FaultyInstance> avoided) {
        String name = entry.instance().name();
        CallSeries series = sum(countedBy(List.of(entry), served));
        CallCounts recent = series.between(0, CallSeries.MINUTE);
        if (entry.state() != InstanceState.UP) {
            return Optional.of(name + " is not up: " + entry.state().text() + ".");
        }
        if (recent.calls() == 0) {
            return Optional.of(
                    name
                            + " has reported no request in the last minute. Send traffic to the service. If it has some, check that Spring observes http.server.requests.");
        }
        if (2 * recent.errors() > recent.calls()) {
            return Optional.of(name + " fails most of its requests.");
        }
        return avoided.stream()
                .filter(it -> it.instance().equals(name) && it.fault() != InstanceFault.SLOW_OUTLIER)
                .findFirst()
                .map(it -> "A caller avoids " + name + ": " + it.why() + ".")
                .or(() -> series.between(MIN_SECONDS, CallSeries.SECONDS).calls() > 0
                        ? Optional.empty()
                        : Optional.of(
                                name + " has not served requests for long enough, which takes up to two minutes."));
    }

    private Optional<String> tooFewRequests(CallCounts ours, CallCounts theirs) {
        long fewest = Math.min(successes(ours), successes(theirs));
        return fewest >= minRequests
                ? Optional.empty()
                : Optional.of(
                        "%s served %d of the %d successful requests that a comparison needs. Send more traffic, or wait longer."
                                .formatted(
                                        fewest == successes(ours) ? name() + " has" : "The other versions have",
                                        fewest,
                                        minRequests));
    }

    private static long successes(CallCounts it) {
        return it.calls() - it.errors() - it.clientErrors();
    }

    private static double rate(double part, double all) {
        return all == 0 ? 0 : part / all;
    }
}
