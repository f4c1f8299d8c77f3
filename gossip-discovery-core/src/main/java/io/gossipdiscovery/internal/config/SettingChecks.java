package io.gossipdiscovery.internal.config;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks and prints the values of settings. Each error names the setting. */
final class SettingChecks {
    private SettingChecks() {}

    static void checkBetween(String name, int value, int minimum, int maximum) {
        if (value < minimum || value > maximum) {
            throw new IllegalArgumentException(
                    name + " must be " + minimum + " to " + maximum + ", but is " + value);
        }
    }

    static void checkBetween(
            String name, @Nullable Duration value, Duration minimum, Duration maximum) {
        if (value == null || value.compareTo(minimum) < 0 || value.compareTo(maximum) > 0) {
            throw new IllegalArgumentException(
                    name + " must be " + minimum + " to " + maximum + ", but is " + value);
        }
    }

    /**
     * Formats the values of a group of settings as text. Each key gets the group's name as a
     * prefix, as in {@code probe.interval}.
     */
    static SortedMap<String, String> toMap(String group, Map<String, ?> values) {
        SortedMap<String, String> texts = new TreeMap<>();
        values.forEach((name, value) -> texts.put(group + "." + name, toText(value)));
        return texts;
    }

    /**
     * Formats a setting's value for display: durations look like {@code 1m30s}, and enum constants
     * are in lower case.
     */
    private static String toText(Object value) {
        if (value instanceof Duration) {
            return value.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
        }
        return value instanceof Enum<?>
                ? value.toString().toLowerCase(Locale.ROOT)
                : value.toString();
    }
}
