package io.gossipdiscovery.internal.report;

import java.util.ArrayList;
import java.util.List;

/**
 * The latest large rise in a share of bad calls. A <em>level</em> is a period within which the
 * share does not change significantly.
 *
 * @param now the present level
 * @param before the level before the change, which has no calls if the series shows no change
 * @param age the seconds since the change, or else since the series begins
 */
record Change(Share now, Share before, int age) {

    /** A difference between two shares that is large at any level. */
    static final double LARGE = 0.3;

    /** A shorter level is a glitch, such as the calls that were running on a killed instance. */
    static final int MIN_SECONDS = 3;

    /**
     * Finds the latest change in a series, whose newest bucket comes first.
     *
     * <p>The share varies during an outage, for example as circuit breakers open and close. The
     * rise is therefore dated to the end of the latest level that is far below the present one: by
     * half, or by {@link #LARGE}.
     */
    static Change in(List<Share> series) {
        Share now = Share.NONE;
        int age = 0;
        int endAge = 0;
        for (List<Share> rest = series; !rest.isEmpty(); ) {
            int length = lengthOfLatestLevel(rest);
            Share level = Share.sum(rest.subList(0, length));
            rest = rest.subList(length, rest.size());
            // A single bucket between two levels has a part of each.
            boolean isMixed = length == 1 && now.calls() > 0 && !rest.isEmpty();
            boolean isLevel = level.toAge() - endAge > MIN_SECONDS && !isMixed;
            endAge = level.toAge();
            if (isLevel && now.calls() == 0) {
                now = level;
            }
            if (level.value() >= Math.max(now.value() / 2, now.value() - LARGE)) {
                age = endAge;
            } else if (isLevel) {
                return new Change(now, level, age);
            }
        }
        return new Change(now, Share.NONE, age);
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
