package io.gossipdiscovery.system;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Counts the cases and misses of each {@link Budget} over many runs. */
final class Score {

    private final Map<Budget, Integer> cases = new EnumMap<>(Budget.class);
    private final Map<Budget, List<String>> misses = new EnumMap<>(Budget.class);
    private final Map<Budget, List<Long>> delays = new EnumMap<>(Budget.class);

    /** Adds a case, which is a miss unless {@code miss} is null. */
    void add(Budget budget, @Nullable String miss) {
        cases.merge(budget, 1, Integer::sum);
        if (miss != null) {
            missesOf(budget).add(miss);
        }
    }

    void addDelay(Budget budget, long seconds) {
        delays.computeIfAbsent(budget, any -> new ArrayList<>()).add(seconds);
    }

    List<String> missesOf(Budget budget) {
        return misses.computeIfAbsent(budget, any -> new ArrayList<>());
    }

    /** Returns the budgets that are exceeded by more than some standard deviations. */
    List<Budget> exceeded(int deviations) {
        return cases.keySet().stream()
                .filter(it -> {
                    double allowed = it.share * cases.get(it);
                    return missesOf(it).size() > allowed + deviations * Math.sqrt(allowed * (1 - it.share));
                })
                .toList();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        cases.forEach((budget, count) -> {
            int missed = missesOf(budget).size();
            text.append("%n%6.2f %% (%d of %d): %s".formatted(100.0 * missed / count, missed, count, budget.miss));
            List<Long> sorted =
                    delays.getOrDefault(budget, List.of()).stream().sorted().toList();
            if (!sorted.isEmpty()) {
                text.append(". Median %d s, 95th percentile %d s"
                        .formatted(
                                sorted.get(sorted.size() / 2), sorted.get((int) Math.ceil(0.95 * sorted.size()) - 1)));
            }
        });
        return text.toString();
    }
}
