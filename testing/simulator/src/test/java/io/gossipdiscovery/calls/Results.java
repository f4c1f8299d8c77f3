package io.gossipdiscovery.calls;

import io.gossipdiscovery.sim.runtime.SeedCount;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;

/**
 * The comparisons for a range of seeds, and the figures that sum them up.
 *
 * @param <S> the type of the scenarios
 */
record Results<S>(Map<S, Comparison> byScenario) {
    /**
     * Names the system property that selects the seeds, such as {@code 5001-6000} or {@code 42}.
     */
    private static final String SEEDS = "sim.calls";

    /** A scenario is printed if it exceeds round robin by this many points. */
    private static final double NOTABLE_EXCESS = 5;

    /** Returns the selected seeds. The caller was not tuned on the default ones. */
    static LongStream allSeeds() {
        String[] limits = System.getProperty(SEEDS, "5001-6000").split("-");
        return LongStream.rangeClosed(Long.parseLong(limits[0]), Long.parseLong(limits[limits.length - 1]));
    }

    /** Returns this build's part of the default seeds, or all that the property selects. */
    static LongStream seeds() {
        return System.getProperty(SEEDS) == null ? allSeeds().limit(SeedCount.of(1000)) : allSeeds();
    }

    static <S> Results<S> of(LongStream seeds, LongFunction<S> generator, Function<S, Comparison> simulation) {
        Map<S, Comparison> all = new LinkedHashMap<>();
        seeds.mapToObj(generator).forEach(it -> all.put(it, simulation.apply(it)));
        return new Results<>(all);
    }

    Results<S> where(Predicate<S> condition) {
        Map<S, Comparison> some = new LinkedHashMap<>(byScenario);
        some.keySet().removeIf(condition.negate());
        return new Results<>(some);
    }

    /** Returns a description of each scenario whose comparison meets a condition. */
    List<String> describe(Predicate<Comparison> condition) {
        return byScenario.entrySet().stream()
                .filter(it -> condition.test(it.getValue()))
                .map(it -> it.getValue() + ": " + it.getKey())
                .toList();
    }

    double average(ToDoubleFunction<Comparison> figure) {
        return byScenario.values().stream().mapToDouble(figure).average().orElse(Double.NaN);
    }

    double max(ToDoubleFunction<Comparison> figure) {
        return byScenario.values().stream().mapToDouble(figure).max().orElse(Double.NaN);
    }

    double clearlyWorsePercent() {
        return average(it -> it.isClearlyWorse() ? 100 : 0);
    }

    /** Returns the sum of our failed shares as a ratio to that of round robin. */
    double failureRatio() {
        return average(it -> it.ours().failedPercent())
                / average(it -> it.control().failedPercent());
    }

    /** Prints the scenarios in which we lose, and then the figures that all families have. */
    void print() {
        describe(it -> it.isClearlyWorse() || it.excess() > NOTABLE_EXCESS).forEach(System.out::println);
        printRow("scenarios", byScenario.size());
        printRow("clearly worse than round robin, %", clearlyWorsePercent());
        printRow("worst excess of failed calls, points", max(Comparison::excess));
        printRow("all failed calls, as a ratio to round robin", failureRatio());
    }

    static void printRow(String name, double value) {
        System.out.printf("%-64s %9.3f%n", name, value);
    }
}
