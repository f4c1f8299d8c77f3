package io.gossipdiscovery.bench.outlier;

import io.gossipdiscovery.bench.outlier.Trial.Result;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes the results as Markdown, and says which goals are missed. */
final class Tables {
    private static final String MISSED = ", **missed**";
    private static final String TOO_BUSY = "**not valid: the machine was too busy**";

    /** A healed instance must have its share again after this time. */
    private static final long MAX_HEALING_SECONDS = 60;

    private Tables() {}

    static String of(List<Result> results) {
        List<String> lines = new ArrayList<>();
        for (Traffic traffic : Traffic.values()) {
            lines.add(row(traffic.title(), it -> it.title, "the module / round robin | must be at most"));
            lines.add("|---|---|---|---|---|---|---|");
            results.stream().filter(it -> it.traffic() == traffic).forEach(it -> lines.add(row(it)));
            lines.add("");
        }
        lines.add(row("shares", it -> it.title, "must be"));
        lines.add("|---|---|---|---|---|---|");
        results.stream().filter(it -> it.fault() == Fault.NONE).forEach(it -> lines.add(shares(it)));
        results.stream().filter(it -> it.fault().heals()).forEach(it -> lines.add(healing(it)));
        return String.join("\n", lines);
    }

    static long missed(String tables) {
        return tables.lines().filter(line -> line.contains(MISSED)).count();
    }

    static long invalid(String tables) {
        return tables.lines().filter(line -> line.contains(TOO_BUSY)).count();
    }

    static String row(Result result) {
        Fault.Goal goal = result.fault().goal;
        Calls ours = result.duringFault(Contestant.CALLS_MODULE);
        Calls turns = result.duringFault(Contestant.ROUND_ROBIN);
        double ratio =
                goal.isP99() ? ours.p99Millis() / turns.p99Millis() : ours.failedPercent() / turns.failedPercent();
        double limit = goal.limit(result.traffic());
        String verdict = Double.isNaN(limit) ? "" : must(round(limit, 3), ratio <= limit);
        return row(
                result.fault().title,
                contestant -> cell(result.duringFault(contestant)),
                (goal.isP99() ? "p99: " + round(ratio, 3) : "failed: " + round(ratio, 2))
                        + " | "
                        + (ours.areLate() ? TOO_BUSY : verdict));
    }

    private static String cell(Calls calls) {
        return String.format(Locale.ROOT, "%s %% / %,.0f ms", round(calls.failedPercent(), 2), calls.p99Millis());
    }

    private static String shares(Result result) {
        boolean isMet = percents(result, Contestant.CALLS_MODULE).stream()
                .allMatch(it -> it >= Calls.MIN_PERCENT && it <= Calls.MAX_PERCENT);
        return row(
                result.traffic().id() + ", all are healthy: % of the calls for each",
                contestant -> percents(result, contestant).stream()
                        .map(percent -> String.format(Locale.ROOT, "%.1f", percent))
                        .collect(Collectors.joining(", ")),
                must(round(Calls.MIN_PERCENT, 2) + " to " + round(Calls.MAX_PERCENT, 2), isMet));
    }

    private static List<Double> percents(Result result, Contestant contestant) {
        Calls calls = result.duringFault(contestant);
        return IntStream.range(0, Applications.PROVIDERS)
                .mapToObj(calls::percentOf)
                .toList();
    }

    private static String healing(Result result) {
        Traffic traffic = result.traffic();
        Function<Contestant, OptionalLong> seconds = contestant ->
                result.all(contestant).secondsUntilShare(traffic.before.plus(traffic.fault), Trial.AFTER_HEALING);
        return row(
                traffic.id() + ", " + result.fault().title + " and heals: has its share after",
                seconds.andThen(it -> it.isPresent() ? it.getAsLong() + " s" : "not seen"),
                must(
                        "at most " + MAX_HEALING_SECONDS + " s",
                        seconds.apply(Contestant.CALLS_MODULE).orElse(Long.MAX_VALUE) <= MAX_HEALING_SECONDS));
    }

    private static String must(String goal, boolean isMet) {
        return isMet ? goal : goal + MISSED;
    }

    private static String row(String first, Function<Contestant, String> cell, String last) {
        return Arrays.stream(Contestant.values())
                .map(cell)
                .collect(Collectors.joining(" | ", "| " + first + " | ", " | " + last + " |"));
    }

    /** Rounds to a number of significant digits. */
    static String round(double value, int digits) {
        return Double.isFinite(value)
                ? new BigDecimal(value, new MathContext(digits))
                        .stripTrailingZeros()
                        .toPlainString()
                : "none";
    }
}
