package io.gossipdiscovery.bench.report;

import java.util.List;
import java.util.function.Function;

/** Measures something and returns rows of the result table. */
public interface Benchmark {
    List<Row> run() throws Exception;

    /**
     * Returns how often to repeat a measurement.
     *
     * @param usual the number to use if {@code -Dbench.repeat} is not set
     */
    static int repeats(int usual) {
        String repeat = System.getProperty("bench.repeat", "");
        if (!repeat.matches("\\d*")) {
            throw new IllegalArgumentException("bench.repeat must be a number, not " + repeat);
        }
        return repeat.isEmpty() ? usual : Integer.parseInt(repeat);
    }

    /** Returns the faults whose ids {@code -Dbench.faults} lists, separated by commas. If it lists none, returns all. */
    static <T> List<T> faults(List<T> all, Function<T, String> id) {
        String ids = System.getProperty("bench.faults", "");
        List<String> known = all.stream().map(id).toList();
        List<String> wanted = ids.isEmpty() ? known : List.of(ids.split(","));
        if (!known.containsAll(wanted)) {
            throw new IllegalArgumentException("-Dbench.faults=" + ids + ": the names are " + known);
        }
        return all.stream().filter(it -> wanted.contains(id.apply(it))).toList();
    }
}
