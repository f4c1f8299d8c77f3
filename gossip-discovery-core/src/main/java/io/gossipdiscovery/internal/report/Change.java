package io.gossipdiscovery.internal.report;

import java.util.ArrayList;
import java.util.List;

/**
 * The latest significant change in a share of bad calls.
 *
 * @param now the present level
 * @param before the level before the change, which has no calls if the series shows no change
 * @param age the seconds since the change, or else since the series begins
 */
record Change(Share now, Share before, int age) {

    /** A shorter level is a glitch, such as the calls that were running on a killed instance. */
    private static final int MIN_SECONDS = 3;

    /**
     * Finds the latest change in a series, whose newest bucket comes first.
     *
     * <p>The share varies during an outage, for example as circuit breakers open and close. So it
     * has changed when it was last below half of its present level.
     */
    static Change in(List<Share> series) {
        List<Share> levels = levels(series);
        Share now = levels.isEmpty() ? Share.NONE : levels.get(0);
        int age = now.toAge();
        for (Share level : levels) {
            if (2 * level.value() < now.value()) {
                return new Change(now, level, age);
            }
            age = level.toAge();
        }
        return new Change(now, Share.NONE, age);
    }

    /** Divides a series into periods with a constant share, the newest first. */
    private static List<Share> levels(List<Share> series) {
        List<Share> levels = new ArrayList<>();
        int endAge = 0;
        for (List<Share> rest = series; !rest.isEmpty(); ) {
            int length = lengthOfLatestLevel(rest);
            Share level = Share.sum(rest.subList(0, length));
            // A single bucket between two levels has a part of each.
            boolean isMixed = length == 1 && !levels.isEmpty() && rest.size() > 1;
            if (level.toAge() - endAge > MIN_SECONDS && !isMixed) {
                levels.add(level);
            }
            endAge = level.toAge();
            rest = rest.subList(length, rest.size());
        }
        return levels;
    }

    /**
     * Looks ever further back, until some split explains the buckets significantly better than one
     * share does.
     */
    private static int lengthOfLatestLevel(List<Share> series) {
        List<Share> newest = new ArrayList<>(List.of(series.get(0)));
        for (int end = 1; end < series.size(); end++) {
            newest.add(newest.get(end - 1).plus(series.get(end)));
            int best = 0;
            double bestEvidence = Share.SIGNIFICANT;
            Share older = Share.NONE;
            for (int split = end; split > 0; split--) {
                older = older.plus(series.get(split));
                double evidence = newest.get(split - 1).evidenceOfDifference(older);
                if (evidence > bestEvidence) {
                    best = split;
                    bestEvidence = evidence;
                }
            }
            if (best > 0) {
                return best;
            }
        }
        return series.size();
    }

    /** Returns whether the series shows a change at all. */
    boolean isSeen() {
        return before.calls() > 0;
    }
}
