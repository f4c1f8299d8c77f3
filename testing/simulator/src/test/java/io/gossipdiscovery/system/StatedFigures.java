package io.gossipdiscovery.system;

import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.report.calls.CallGraph;
import io.gossipdiscovery.internal.report.calls.CallGraph.ServiceMetrics;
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

    private static final Pattern ENTRY = Pattern.compile(
            "(?<percent>\\d+) % of the (recent )?(?<noun>calls|requests) (from (?<callers>.+?) )?to (?<service>\\S+) (?<verb>[^.]+?)((?<limit>\\d+) (?<unit>m?s))?\\. That is (?<bad>\\S+) of (?<all>[\\d,]*\\d).*");

    private static final Pattern OF_INSTANCES =
            Pattern.compile("(?<names>.+) fail\\w* (?<bad>\\S+) of (?<all>\\S+) requests, .*");

    /** An entry about latency leaves out the calls of up to this many seconds beyond its limit. */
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

    boolean areRight(ServiceMetrics stated) {
        List<Attempt> all = stated.source() == CallGraph.Source.CALLERS
                ? attempts(asked, stated.service())
                : served(instancesOf(stated.service()));
        List<Attempt> failed = all.stream().filter(Attempt::isError).toList();
        List<Attempt> clientErrors = all.stream().filter(Attempt::isClientError).toList();
        return areRight(all, stated.lastMinute().calls(), stated.chart().calls())
                && areRight(failed, stated.lastMinute().errors(), stated.chart().errors())
                && areRight(
                        clientErrors,
                        stated.lastMinute().clientErrors(),
                        stated.chart().clientErrors());
    }

    /** A run is shorter than a chart. */
    private boolean areRight(List<Attempt> attempts, long lastMinute, List<Long> chart) {
        return new Tally(attempts.stream().map(Attempt::end)).has(lastMinute, 0, 60)
                && chart.stream().mapToLong(it -> it).sum() == attempts.size();
    }

    /** Returns whether the figures of an entry are those of the latest calls. */
    boolean areRight(Problem problem) {
        Matcher outliers = OF_INSTANCES.matcher(problem.summary());
        if (outliers.matches()) {
            List<String> names = List.of(outliers.group("names").split(", | and "));
            return areCounted(
                    outliers,
                    served(asked.stream()
                            .filter(it -> names.contains(it.toString()))
                            .toList()),
                    Attempt::isError,
                    0);
        }
        Matcher entry = ENTRY.matcher(problem.summary() + " " + problem.detail());
        if (!entry.matches()) {
            return false;
        }
        String callers = entry.group("callers");
        if (callers != null && callers.endsWith(" others")) {
            return true; // the entry does not say whose calls it has counted
        }
        List<String> names = callers == null ? List.of() : List.of(callers.split(", | and "));
        List<Pod> pods = asked.stream()
                .filter(it -> names.isEmpty() || names.contains(it.application.name) || names.contains(it.toString()))
                .toList();
        String service = entry.group("service");
        boolean isServed = entry.group("noun").equals("requests");
        List<Attempt> attempts = new ArrayList<>(isServed ? served(instancesOf(service)) : attempts(pods, service));
        long millis = entry.group("limit") == null
                ? 0
                : number(entry, "limit") * (entry.group("unit").equals("s") ? 1000 : 1);
        Predicate<Attempt> isBad = Attempt::isError;
        if (millis > 0) {
            if (isServed) {
                instancesOf(service)
                        .forEach(pod ->
                                pod.serving.forEach(it -> attempts.add(new Attempt(it, now, null, false, false))));
            } else {
                pods.forEach(it -> attempts.addAll(it.running(service)));
            }
            attempts.removeIf(it -> it.duration().isZero());
            isBad = it -> it.duration().compareTo(Duration.ofMillis(millis)) > 0;
        } else if (entry.group("verb").contains("4xx")) {
            attempts.removeIf(it -> isServed && it.isClientError() && it.failure() == null); // status 404
            isBad = Attempt::isClientError;
        }
        return Math.abs(number(entry, "percent") - 100.0 * number(entry, "bad") / number(entry, "all")) <= 1
                && (areCounted(entry, attempts, isBad, millis) || areLatestErrors(entry, service));
    }

    /**
     * If all requests fail, an entry adds up the latest errors of each instance. One instance may have had a success
     * after another had its first error, as with the seed 167.
     */
    private boolean areLatestErrors(Matcher entry, String service) {
        long latest = 0;
        for (Pod pod : instancesOf(service)) {
            List<Attempt> served = served(List.of(pod));
            for (int i = served.size() - 1; i >= 0 && served.get(i).isError(); i--) {
                latest++;
            }
        }
        return entry.group("noun").equals("requests")
                && entry.group("verb").startsWith("fail")
                && number(entry, "bad") == number(entry, "all")
                && number(entry, "all") <= latest;
    }

    private static long number(Matcher entry, String name) {
        return Long.parseLong(entry.group(name).replace(",", ""));
    }

    private List<Pod> instancesOf(String service) {
        return asked.stream().filter(it -> it.application.name.equals(service)).toList();
    }

    private static List<Attempt> served(List<Pod> pods) {
        return pods.stream().flatMap(it -> it.served.stream()).toList();
    }

    private boolean areCounted(Matcher entry, List<Attempt> attempts, Predicate<Attempt> isBad, long slowMillis) {
        Function<Attempt, Duration> time = slowMillis > 0 ? Attempt::start : Attempt::end;
        Tally all = new Tally(attempts.stream().map(time));
        Tally bad = new Tally(attempts.stream().filter(isBad).map(time));
        long statedBad = number(entry, "bad");
        long statedAll = number(entry, "all");
        return IntStream.rangeClosed(0, (int) (slowMillis / 1000) + LAG)
                .anyMatch(from -> IntStream.range(from + 1, CallSeries.SECONDS)
                        .anyMatch(to -> all.has(statedAll, from, to) && bad.has(statedBad, from, to)));
    }

    private static List<Attempt> attempts(List<Pod> pods, String service) {
        return pods.stream()
                .flatMap(it -> it.attempts.getOrDefault(service, List.of()).stream())
                .filter(it -> !it.isRejected())
                .toList();
    }
}
