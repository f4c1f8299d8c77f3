package io.gossipdiscovery.internal.report;

import io.gossipdiscovery.internal.common.SimilarNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts names and numbers into sentences. */
public final class Sentences {
    /** The maximum number of names in a sentence. It gives the number of the others. */
    private static final int MAX_NAMES = 4;

    private Sentences() {}

    /** Returns a text such as "a, b and c". There must be at least one name. */
    public static String names(Stream<String> names) {
        List<String> all = names.distinct().toList();
        List<String> parts = new ArrayList<>(all);
        if (all.size() > MAX_NAMES) {
            parts.subList(MAX_NAMES - 1, all.size()).clear();
            parts.add(all.size() - parts.size() + " others");
        }
        String last = parts.remove(parts.size() - 1);
        return parts.isEmpty() ? last : String.join(", ", parts) + " and " + last;
    }

    /** Returns a text such as "24 %". A share is never rounded to 0 % or to 100 %. */
    public static String percentage(long part, long all) {
        long percent = Math.round(100.0 * part / all);
        return part > 0 && percent == 0 ? "<1 %" : Math.min(percent, part < all ? 99 : 100) + " %";
    }

    /** Returns a text such as "40 ms" or "2.5 s". */
    public static String duration(long millis) {
        return millis < 1000 ? millis + " ms" : String.format(Locale.ROOT, "%.1f s", millis / 1e3);
    }

    /** Turns a clause into a sentence. */
    public static String of(String clause) {
        return Character.toUpperCase(clause.charAt(0)) + clause.substring(1) + ".";
    }

    /** Returns a question such as " Did you mean a or b?", or nothing if no name is similar. */
    public static String suggestion(String name, Collection<String> known) {
        List<String> similar = SimilarNames.of(name, known);
        return similar.isEmpty() ? "" : " Did you mean " + String.join(" or ", similar) + "?";
    }

    /** Groups values by a name, in alphabetical order and regardless of case. */
    public static <T> Map<String, List<T>> byName(Stream<T> values, Function<T, String> name) {
        return values.collect(
                Collectors.groupingBy(name, () -> new TreeMap<>(String.CASE_INSENSITIVE_ORDER), Collectors.toList()));
    }
}
