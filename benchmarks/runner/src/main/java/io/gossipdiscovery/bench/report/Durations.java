package io.gossipdiscovery.bench.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** Repeated measurements of one duration. */
public final class Durations {
    private final List<Long> nanos = new ArrayList<>();

    public void add(long duration) {
        nanos.add(duration);
    }

    /** Returns the shortest duration that is not exceeded by this percentage of all durations. */
    public double seconds(int percent) {
        List<Long> sorted = new ArrayList<>(nanos);
        Collections.sort(sorted);
        int rank = (int) Math.ceil(percent / 100.0 * sorted.size());
        return sorted.isEmpty() ? Double.NaN : sorted.get(Math.max(0, rank - 1)) / 1e9;
    }

    @Override
    public String toString() {
        return switch (nanos.size()) {
            case 0 -> "not within the measurement";
            case 1 -> text(100);
            default -> "median " + text(50) + ", worst " + text(100) + " (" + nanos.size() + ")";
        };
    }

    private String text(int percent) {
        double seconds = seconds(percent);
        return String.format(Locale.ROOT, seconds < 0.1 ? "%.3f s" : "%.2f s", seconds);
    }
}
