package io.gossipdiscovery.bench.app;

import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * Prints lines that begin with {@code @}, for the benchmark runner. Times are from the monotonic
 * clock, which all processes of a machine share. Thread-safe.
 */
final class Report {
    private Report() {}

    static void print(String what, Object... values) {
        System.out.println(
                "@" + what + Arrays.stream(values).map(value -> " " + value).collect(Collectors.joining()));
    }
}
