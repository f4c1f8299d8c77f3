package io.gossipdiscovery.system;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.balancer.CallSeries;
import io.gossipdiscovery.internal.report.CallGraph.ServiceCalls;
import io.gossipdiscovery.system.Pod.Attempt;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the figures of a survey with the calls that the pods have really made, at the moment of
 * that survey.
 */
final class StatedFigures {

    private static final Pattern ENTRY =
            Pattern.compile(
                    "(?<percent>\\d+) % of the (latest )?calls (from (?<callers>.+?) )?to (?<service>\\S+) (?<verb>\\D+?)((?<seconds>\\d+) s)?\\. That is (?<bad>\\S+) of (?<all>[\\d,]*\\d).*");

    /**
     * The present level may leave out the calls of this many seconds, while they could be a glitch.
     */
    private static final int LAG = 10;

    private final List<Pod> asked;
    private final Duration now;

    /** How many of some events have happened within each number of seconds. */
    private final class Tally {
        private final int[] within = new int[CallSeries.SECONDS + 1];

        Tally(Stream<Duration> times) {
            times.forEach(it -> within[(int) now.minus(it).toSeconds() + 1]++);
            for (int age = 1; age < within.length; age++) {
                within[age] += within[age - 1];
            }
        }

        /** A pod counts by the second, so an event may seem up to a second older than it is. */
        boolean has(long count, int fromAge, int toAge) {
            return count >= within[toAge - 1] - within[fromAge]
                    && count <= within[toAge] - within[Math.max(0, fromAge - 1)];
        }
    }

    StatedFigures(List<Pod> asked, Duration now) {
        this.asked = asked;
        this.now = now;
    }

    boolean areRight(ServiceCalls stated) {
        List<Attempt> all = attempts(asked, stated.service());
        List<Attempt> failed = all.stream().filter(Attempt::isError).toList();
        List<Attempt> declined = all.stream().filter(Attempt::isDeclined).toList();
        return areRight(all, stated.lastMinute().calls(), stated.chart().calls())
                && areRight(failed, stated.lastMinute().failures(), stated.chart().failures())
                && areRight(declined, stated.lastMinute().declined(), stated.chart().declined());
    }

    /** A run is shorter than a chart. */
    private boolean areRight(List<Attempt> attempts, long lastMinute, List<Long> chart) {
        return new Tally(attempts.stream().map(Attempt::end)).has(lastMinute, 0, 60)
                && chart.stream().mapToLong(it -> it).sum() == attempts.size();
    }

    /** Returns whether the figures of an entry are those of the latest calls. */
    boolean areRight(Problem problem) {
        Matcher entry = ENTRY.matcher(problem.summary() + " " + problem.detail());
        if (!entry.matches()) {
            return false;
        }
        String callers = entry.group("callers");
        if (callers != null && callers.endsWith(" others")) {
            return true; // the entry does not say whose calls it has counted
        }
        List<String> names = callers == null ? List.of() : List.of(callers.split(", | and "));
        List<Pod> pods =
                asked.stream()
                        .filter(
                                it ->
                                        names.isEmpty()
                                                || names.contains(it.application.name)
                                                || names.contains(it.toString()))
                        .toList();
        String service = entry.group("service");
        int seconds = entry.group("seconds") == null ? 0 : Integer.parseInt(entry.group("seconds"));
        List<Attempt> attempts = new ArrayList<>(attempts(pods, service));
        Predicate<Attempt> isBad =
                entry.group("verb").startsWith("fail") ? Attempt::isError : Attempt::isDeclined;
        if (seconds > 0) {
            pods.forEach(it -> attempts.addAll(it.running(service)));
            attempts.removeIf(it -> it.duration().isZero());
            isBad = it -> it.duration().compareTo(Duration.ofSeconds(seconds)) > 0;
        }
        Function<Attempt, Duration> time = seconds > 0 ? Attempt::start : Attempt::end;
        Tally all = new Tally(attempts.stream().map(time));
        Tally bad = new Tally(attempts.stream().filter(isBad).map(time));
        long statedBad = Long.parseLong(entry.group("bad").replace(",", ""));
        long statedAll = Long.parseLong(entry.group("all").replace(",", ""));
        return Math.abs(Integer.parseInt(entry.group("percent")) - 100.0 * statedBad / statedAll)
                        <= 1
                && IntStream.rangeClosed(0, seconds + LAG)
                        .anyMatch(
                                from ->
                                        IntStream.range(from + 1, CallSeries.SECONDS)
                                                .anyMatch(
                                                        to ->
                                                                all.has(statedAll, from, to)
                                                                        && bad.has(
                                                                                statedBad, from,
                                                                                to)));
    }

    private static List<Attempt> attempts(List<Pod> pods, String service) {
        return pods.stream()
                .flatMap(it -> it.attempts.getOrDefault(service, List.of()).stream())
                .filter(it -> !it.isRejected())
                .toList();
    }
}
