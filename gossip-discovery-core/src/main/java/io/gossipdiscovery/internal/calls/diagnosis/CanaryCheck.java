package io.gossipdiscovery.internal.calls.diagnosis;

import static io.gossipdiscovery.internal.report.Sentences.names;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.calls.balancer.CallCounts;
import io.gossipdiscovery.internal.calls.balancer.CallSeries;
import io.gossipdiscovery.internal.calls.balancer.InstanceFault;
import io.gossipdiscovery.internal.calls.metrics.CallGraph.FaultyInstance;
import io.gossipdiscovery.internal.calls.metrics.CallGraph.Metrics;
import io.gossipdiscovery.internal.calls.metrics.MemberCounts.Served;
import io.gossipdiscovery.internal.calls.metrics.MemberGroup;
import io.gossipdiscovery.internal.report.Sentences;
import io.gossipdiscovery.internal.report.history.TerminatedInstance;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares a new version of a service with the others that are running. It passes only on evidence,
 * so a version that is cold, starved of calls or silent has not passed yet.
 *
 * @param minRequests how many recent requests the version must have served without an error
 */
public record CanaryCheck(String service, String version, int minRequests) {

    /** By how much the error rate of the version may exceed that of the others. */
    private static final double ERROR_MARGIN = 0.02;

    /** The margin for the rates of client errors, of redirects and of slow requests. */
    private static final double MARGIN = 0.05;

    /**
     * A crash counts against its version for this time, because the new process starts without
     * errors.
     */
    private static final Duration CRASH_MEMORY = Duration.ofMinutes(5);

    /**
     * The state of a check.
     *
     * @param message why the version has not passed, and what to do, or else that it has
     * @param canary what the version has served in the compared period
     * @param others the same for the sampled instances of all other versions
     */
    public record Result(boolean passed, String message, Metrics canary, Metrics others) {
        public static final Result NOT_ASKED = new Result(
                false,
                "The node could not ask the members. To ask another node, use --seed.",
                Metrics.NONE,
                Metrics.NONE);
    }

    /**
     * What a survey has found.
     *
     * @param silent the names of the live members that have not answered. Any of them may be a
     *     caller that avoids the version
     */
    record Evidence(
            Catalog catalog,
            List<Served> served,
            List<FaultyInstance> avoided,
            List<String> silent,
            List<TerminatedInstance> crashes,
            Instant now) {}

    /** The latest requests of some instances, back to an age in seconds. */
    private record Period(CallCounts counts, int age) {
        /** Covers the minimum age if the series does, and goes further back until it has enough. */
        static Period of(CallSeries series, int minAge, Predicate<CallCounts> isEnough) {
            Period period = new Period(CallCounts.NONE, 1);
            for (CallSeries.Bucket it : series.buckets()) {
                if (it.fromAge() < minAge || !isEnough.test(period.counts)) {
                    period = new Period(period.counts.plus(it.counts()), it.toAge());
                }
            }
            return period;
        }
    }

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
        MemberGroup<Served> canary = servedBy(canaries, served);
        CallSeries others = servedBy(rest, served).series();

        long needed = neededRequests(others.between(0, CallSeries.MINUTE));
        Period ours = Period.of(canary.series(), CallSeries.MINUTE, it -> it.calls() - it.errors() >= needed);
        Period theirs = Period.of(others, Math.max(ours.age, CallSeries.MINUTE), it -> it.calls() >= needed);
        Optional<String> objection = crash(found)
                .or(() -> missingVersion(canaries, rest, catalog))
                .or(() -> regression(ours, theirs.counts, canary))
                .or(() -> silence(found.silent))
                .or(() -> canaries.stream()
                        .flatMap(it -> unproven(it, served, found.avoided).stream())
                        .findFirst())
                .or(() -> tooFewRequests(ours, theirs.counts, needed));
        return new Result(
                objection.isEmpty(),
                objection.orElse(name() + " does no worse than the other versions."),
                Metrics.of(ours.counts, ours.age, canary.series().waiting()),
                Metrics.of(theirs.counts, theirs.age, others.waiting()));
    }

    private String name() {
        return service + " " + version;
    }

    private static MemberGroup<Served> servedBy(List<CatalogEntry> entries, List<Served> served) {
        Set<NodeId> nodes = entries.stream()
                .filter(it -> !it.isExternal())
                .map(CatalogEntry::node)
                .collect(Collectors.toSet());
        return MemberGroup.of(
                served.stream().filter(it -> nodes.contains(it.member().id())).toList());
    }

    /**
     * If many requests get a 4xx anyway, it takes more of them until chance is well within the
     * margin.
     */
    private long neededRequests(CallCounts usual) {
        double rate = rate(usual.clientErrors(), usual.calls());
        return Math.max(minRequests, Math.round(rate * (1 - rate) / Math.pow(ERROR_MARGIN, 2)));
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

    private Optional<String> regression(Period period, CallCounts theirs, MemberGroup<Served> canary) {
        CallCounts ours = period.counts;
        ToDoubleFunction<ToLongFunction<CallCounts>> excess =
                count -> rate(count.applyAsLong(ours), ours.calls()) - rate(count.applyAsLong(theirs), theirs.calls());
        if (theirs.calls() == 0) {
            return Optional.empty();
        }
        if (excess.applyAsDouble(CallCounts::errors) > ERROR_MARGIN) {
            return worse("a higher error rate", FailureSummary.of(canary.members(), it -> it >= 500, period.age));
        }
        if (excess.applyAsDouble(CallCounts::clientErrors) > MARGIN) {
            return worse("more client errors", FailureSummary.of(canary.members(), it -> it < 500, period.age));
        }
        if (excess.applyAsDouble(CallCounts::redirects) > MARGIN) {
            return worse("more redirects", "");
        }
        return isSlower(ours, theirs) ? worse("a higher latency", "") : Optional.empty();
    }

    private Optional<String> worse(String what, String detail) {
        return Optional.of((name() + " has " + what + " than the other versions. " + detail).strip());
    }

    /**
     * Returns whether, for some bound from 250 ms, more requests exceed it than exceed half of it
     * on the others.
     */
    private static boolean isSlower(CallCounts ours, CallCounts theirs) {
        return IntStream.range(CallCounts.QUARTER_SECOND_BIN, CallCounts.BINS)
                .anyMatch(bin -> rate(ours.slowerThan(bin), ours.timed())
                        > rate(theirs.slowerThan(bin - 1), theirs.timed()) + MARGIN);
    }

    /** The sum of the version can hide an instance that gets no calls. */
    private static Optional<String> unproven(CatalogEntry entry, List<Served> served, List<FaultyInstance> avoided) {
        String name = entry.instance().name();
        CallSeries series = servedBy(List.of(entry), served).series();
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
                .or(() -> series.between(CallSeries.MINUTE, CallSeries.SECONDS).calls() > 0
                        ? Optional.empty()
                        : Optional.of(name + " has served requests for less than a minute."));
    }

    private Optional<String> tooFewRequests(Period ours, CallCounts theirs, long needed) {
        long successes = ours.counts.calls() - ours.counts.errors();
        long fewest = Math.min(successes, theirs.calls());
        return fewest >= needed
                ? Optional.empty()
                : Optional.of(
                        "%s served %d of the %d requests that a comparison needs. Send more traffic, or wait longer."
                                .formatted(
                                        fewest == successes ? name() + " has" : "The other versions have",
                                        fewest,
                                        needed));
    }

    private static double rate(double part, double all) {
        return all == 0 ? 0 : part / all;
    }
}
