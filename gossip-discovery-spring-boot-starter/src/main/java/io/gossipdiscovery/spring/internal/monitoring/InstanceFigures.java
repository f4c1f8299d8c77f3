package io.gossipdiscovery.spring.internal.monitoring;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.routing.CallStatistics;
import io.gossipdiscovery.routing.CallStatistics.State;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * What this application has seen of an instance, as people get to read it.
 *
 * @param state that of {@code seen}, except that an instance stays avoided while it is tried again
 * @param avoidedFor how long it has been avoided, including such tries; otherwise zero
 * @param why why it gets fewer calls than the others; null if it does not
 */
public record InstanceFigures(
        CatalogEntry entry,
        CallStatistics seen,
        State state,
        Duration avoidedFor,
        @Nullable String why) {

    /** An instance is reported only after it has been avoided for this time. */
    private static final Duration LASTING = Duration.ofSeconds(5);

    /** The balancer counts a call without an answer as 10 s. A longer average may contain some. */
    private static final Duration MAYBE_UNANSWERED = Duration.ofSeconds(5);

    /** Returns whether the instance gets fewer calls because it fails or is slow. */
    public boolean isAvoided() {
        return isAvoided(state);
    }

    static boolean isAvoided(State state) {
        return state == State.FAILING || state == State.SLOW;
    }

    /**
     * Returns whether the instance has been avoided for long enough to report it. One error is not
     * reported.
     */
    public boolean isLasting() {
        return avoidedFor.compareTo(LASTING) >= 0
                && (state != State.FAILING || seen.failures() > 1);
    }

    /** Says how this instance differs from the others of its service. */
    String comparedWith(List<InstanceFigures> others) {
        if (state == State.WARMING_UP) {
            return "new, so it gets a growing share";
        }
        String failed = seen.failures() + " of " + seen.calls() + " calls failed";
        if (state == State.FAILING) {
            int failures = others.stream().mapToInt(it -> it.seen.failures()).sum();
            int calls = others.stream().mapToInt(it -> it.seen.calls()).sum();
            return failed + "; the others " + (failures == 0 ? "0" : failures + " of " + calls);
        }
        List<Duration> times =
                others.stream()
                        .filter(it -> it.seen.calls() > 0 && !it.isAvoided())
                        .map(it -> it.seen.time())
                        .sorted()
                        .toList();
        String usual = times.isEmpty() ? null : text(times.get((times.size() - 1) / 2));
        String time = text(seen.time());
        boolean mayHang = seen.time().compareTo(MAYBE_UNANSWERED) > 0;
        if (!mayHang && seen.failures() == 0) {
            return "answers in " + time + (usual == null ? "" : "; the others in " + usual);
        }
        return (mayHang ? "no answer for " + time + " or longer" : "takes " + time)
                + (seen.failures() == 0 ? "" : ", and " + failed)
                + (usual == null ? "" : "; the others answer in " + usual);
    }

    private static String text(Duration time) {
        long millis = Math.max(1, time.toMillis());
        return millis < 1000 ? millis + " ms" : String.format(Locale.ROOT, "%.1f s", millis / 1e3);
    }
}
