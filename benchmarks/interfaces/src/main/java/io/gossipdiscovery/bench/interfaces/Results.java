package io.gossipdiscovery.bench.interfaces;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Prints each figure as soon as it is known, and in the end one table with a column for each size. */
final class Results {
    private record Key(String what, Setup setup) {}

    private record Figure(double value, String text) {}

    private final Map<Key, Map<Integer, Figure>> rows = new LinkedHashMap<>();

    /** Adds a figure, whose value is compared with that of Eureka or Consul for the same thing. */
    void add(String what, Setup setup, int members, double value, String text) {
        rows.computeIfAbsent(new Key(what, setup), any -> new HashMap<>()).put(members, new Figure(value, text));
        System.out.println(members + " members, " + name(setup) + ", " + what + ": " + text);
    }

    void print(List<Integer> sizes) {
        System.out.println("\n| what | setup | "
                + sizes.stream().map(it -> it + " members |").collect(Collectors.joining(" ")));
        System.out.println("|---".repeat(sizes.size() + 2) + "|");
        List<String> order = rows.keySet().stream().map(Key::what).distinct().toList();
        rows.keySet().stream()
                .sorted(Comparator.comparingInt(it -> order.indexOf(it.what())))
                .forEach(key -> System.out.println("| " + key.what() + " | " + name(key.setup()) + " | "
                        + sizes.stream().map(it -> cell(key, it) + " |").collect(Collectors.joining(" "))));
    }

    private String cell(Key key, int members) {
        Optional<Figure> control = find(new Key(key.what(), Setup.EUREKA), members)
                .or(() -> find(new Key(key.what(), Setup.CONSUL), members))
                .filter(any -> key.setup().hasNode());
        return find(key, members)
                .map(own -> own.text()
                        + control.map(it -> " (" + round(own.value() / it.value()) + " ×)")
                                .orElse(""))
                .orElse("");
    }

    private Optional<Figure> find(Key key, int members) {
        return Optional.ofNullable(rows.getOrDefault(key, Map.of()).get(members));
    }

    static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    static String time(long nanos) {
        return time((double) nanos);
    }

    static String time(double nanos) {
        return scaled(nanos, "ns", "µs", "ms", "s");
    }

    static String size(long bytes) {
        return size((double) bytes);
    }

    static String size(double bytes) {
        return scaled(bytes, "B", "kB", "MB", "GB");
    }

    private static String scaled(double value, String... units) {
        int unit = (int) Math.min(units.length - 1, Math.log10(Math.max(1, value)) / 3);
        return round(value / Math.pow(1000, unit)) + " " + units[unit];
    }

    private static String round(double value) {
        return Double.isFinite(value)
                ? new BigDecimal(value, new MathContext(2)).stripTrailingZeros().toPlainString()
                : "?";
    }
}
