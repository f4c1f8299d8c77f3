package io.gossipdiscovery.internal.common;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Suggests known names that resemble a misspelled one, for "did you mean" messages. */
public final class SimilarNames {
    private static final int MAX_NAMES = 3;

    /**
     * The minimum length of a partial name that counts as a match. Shorter ones would match too
     * many names.
     */
    private static final int MIN_PART_LENGTH = 3;

    /** From this length on, a name may have two typing errors instead of one. */
    private static final int LONG_NAME_LENGTH = 8;

    private static final int NOT_SIMILAR = Integer.MAX_VALUE;

    private SimilarNames() {}

    /**
     * Returns up to three known names, the most similar first. Ignores case. A name is similar if
     * it or one of its words differs by a typing error, or if one name contains the other.
     */
    public static List<String> of(String unknown, Collection<String> known) {
        String typed = unknown.toLowerCase(Locale.ROOT);
        return known.stream()
                .distinct()
                .filter(name -> rank(typed, name) != NOT_SIMILAR)
                .sorted(Comparator.comparingInt((String name) -> rank(typed, name))
                        .thenComparing(Comparator.naturalOrder()))
                .limit(MAX_NAMES)
                .toList();
    }

    private static int rank(String typed, String known) {
        String name = known.toLowerCase(Locale.ROOT);
        int allowed = typed.length() < LONG_NAME_LENGTH ? 1 : 2;
        int errors = typingErrors(typed, name, allowed);
        if (errors <= allowed) {
            return errors;
        }
        if (Math.min(typed.length(), name.length()) < MIN_PART_LENGTH) {
            return NOT_SIMILAR;
        }
        if (name.contains(typed) || typed.contains(name)) {
            return allowed + 1;
        }
        for (String word : name.split("[-_./]", -1)) {
            if (typingErrors(typed, word, allowed) <= allowed) {
                return allowed + 2;
            }
        }
        return NOT_SIMILAR;
    }

    /**
     * Counts missing, added, wrong and swapped letters (optimal string alignment distance). A
     * result above {@code allowed} need not be exact.
     */
    private static int typingErrors(String a, String b, int allowed) {
        if (Math.abs(a.length() - b.length()) > allowed) {
            return allowed + 1;
        }
        int[][] errors = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    errors[i][j] = i + j;
                    continue;
                }
                int wrong = errors[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                errors[i][j] = Math.min(wrong, 1 + Math.min(errors[i - 1][j], errors[i][j - 1]));
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    errors[i][j] = Math.min(errors[i][j], errors[i - 2][j - 2] + 1);
                }
            }
        }
        return errors[a.length()][b.length()];
    }
}
