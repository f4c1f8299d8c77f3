package io.gossipdiscovery.spring.internal.settings;

import io.gossipdiscovery.spring.internal.settings.KnownSetting.Shape;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the known setting that a possibly misspelled property name was meant to be. Names are
 * compared word by word, ignoring case and separators. Immutable.
 */
final class PropertyNameMatcher {

    private static final Pattern SEPARATOR = Pattern.compile("[^A-Za-z0-9]+|(?<=[a-z])(?=[A-Z])");
    private static final Pattern INDEX = Pattern.compile("\\d{1,9}");

    /** Matches an encryption key, which is 32 bytes in Base64. */
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{43}");

    /**
     * Words which indicate that an unknown property under {@code gossip.discovery} was meant to be
     * a security setting.
     */
    private static final Pattern SECURITY_WORD =
            Pattern.compile(
                    "keys?(file)?|bundle|secrets?|tokens?(file)?|ssl|m?tls\\w*|encrypt\\w*|certificates?");

    /** Names that differ in at most this many letters count as misspellings of each other. */
    private static final int MAX_TYPOS = 2;

    /** The minimum number of letters for a prefix of a word to count as its abbreviation. */
    private static final int MIN_ABBREVIATION = 3;

    /** The numbers in the name, which are the indexes of lists. */
    final List<String> indexes;

    private final List<String> words;

    /**
     * The words of the name after {@code gossip.discovery}. The list is empty if nothing in the
     * name resembles that prefix.
     */
    private final List<String> rest;

    private final boolean isPrefixFirst;
    private final boolean isPrefixComplete;

    PropertyNameMatcher(String name) {
        List<String> parts =
                SEPARATOR
                        .splitAsStream(name)
                        .filter(it -> !it.isEmpty())
                        .map(it -> it.toLowerCase(Locale.ROOT))
                        .toList();
        indexes = parts.stream().filter(INDEX.asMatchPredicate()).toList();
        words = parts.stream().filter(INDEX.asMatchPredicate().negate()).toList();

        int start = 0;
        while (start < words.size() && prefixLength(start) == 0) {
            start++;
        }
        int end = start < words.size() ? start + prefixLength(start) : start;
        rest = words.subList(end, words.size());
        isPrefixFirst = start == 0;
        isPrefixComplete = isNear(join(words, start, end), "gossipdiscovery", MAX_TYPOS);
    }

    /**
     * Looks for a possibly misspelled {@code gossip.discovery} prefix in the property name,
     * beginning at the word with index {@code start}. Returns the length of the prefix in words, or
     * 0 if there is none. {@code gossip} or {@code discovery} alone can also count as the prefix.
     */
    private int prefixLength(int start) {
        int best = 0;
        int fewestTypos = MAX_TYPOS + 1;
        for (int end = start + 1; end <= Math.min(start + 3, words.size()); end++) {
            String text = join(words, start, end);
            if (isNear(text, "gossipdiscovery", fewestTypos - 1)) {
                best = end - start;
                fewestTypos = distance(text, "gossipdiscovery");
            }
        }
        String word = words.get(start);
        boolean isHalf =
                (isNear(word, "gossip", 1) || word.equals("discovery"))
                        && join(words, 0, start).matches("(spring(cloud)?)?");
        return best == 0 && isHalf ? 1 : best;
    }

    /**
     * Returns the name in lower case without separators and list indexes, so that all its spellings
     * compare as equal.
     */
    String identity() {
        return String.join("", words);
    }

    /**
     * Returns whether {@code gossip.discovery}, or something like it, occurs in the name before its
     * last word.
     */
    boolean mentionsUs() {
        return !rest.isEmpty();
    }

    /** Returns whether the name starts with {@code gossip.discovery}, perhaps with a typo. */
    boolean isBelowPrefix() {
        return mentionsUs() && isPrefixFirst && isPrefixComplete;
    }

    /**
     * Returns whether the name denotes a group of settings, such as {@code gossip.discovery.bind}.
     */
    boolean isGroup() {
        String group = String.join("", rest);
        return isBelowPrefix()
                && KnownSetting.ALL.stream()
                        .map(KnownSetting::words)
                        .anyMatch(
                                it ->
                                        Stream.of(1, 2)
                                                .anyMatch(
                                                        n ->
                                                                n <= it.size()
                                                                        && join(it, 0, n)
                                                                                .equals(group)));
    }

    /**
     * Returns whether this unknown property is probably a misspelled security setting. If its name
     * starts with {@code gossip.discovery}, a security-related word in the name is usually enough.
     * The test is stricter for properties without that prefix, because they may belong to the
     * application or to another library.
     */
    boolean meansSecurity(String value) {
        if (identity().endsWith("verifyname") && value.contains("{service}")) {
            return true;
        }
        if (isBelowPrefix() && isKey(value)) {
            return true;
        }
        String text = String.join("", rest);
        if (!isBelowPrefix()) {
            return isPrefixFirst && !words.get(0).equals("discovery") && hasSecurityGroup()
                    || KnownSetting.ALL.stream()
                            .filter(KnownSetting::isSecurity)
                            .map(it -> String.join("", it.words()))
                            .flatMap(it -> Stream.of(it, it.replace("securityverify", "verify")))
                            .anyMatch(it -> isNear(text, it, MAX_TYPOS));
        }
        KnownSetting nearest = nearest(false);
        if (cost(nearest) <= MAX_TYPOS) {
            return nearest.isSecurity();
        }
        return hasSecurityGroup()
                || rest.stream().anyMatch(SECURITY_WORD.asMatchPredicate())
                || text.endsWith("mode") && value.matches("(?i)none|auto");
    }

    /**
     * Returns whether the name ends in {@code security.key} and the value looks like an encryption
     * key.
     */
    boolean isKey(String value) {
        return identity().endsWith("securitykey") && KEY.matcher(value).find();
    }

    private boolean hasSecurityGroup() {
        return rest.stream()
                .anyMatch(
                        it ->
                                isNear(it, "security", MAX_TYPOS)
                                        || isNear(it, "verify", 1)
                                        || it.startsWith("verif")
                                        || it.startsWith("security"));
    }

    /** Returns the setting that was most probably meant. */
    KnownSetting nearest(boolean onlySecurity) {
        return KnownSetting.ALL.stream()
                .filter(it -> !onlySecurity || it.isSecurity())
                .min(Comparator.comparingInt(it -> 2 * cost(it) + indexCost(it)))
                .orElseThrow();
    }

    /**
     * Returns a penalty if the user's property name has a list index but the setting takes none, or
     * vice versa. The penalty decides which of two similar settings to suggest, such as {@code
     * service-name} and {@code services[0].name}.
     */
    private int indexCost(KnownSetting setting) {
        boolean needsIndex = setting.path().contains("[");
        if (indexes.isEmpty()) {
            return needsIndex ? 1 : 0;
        }
        return needsIndex || setting.shape() != Shape.VALUE ? 0 : 3;
    }

    /**
     * Returns a score for how much a known setting differs from this name, where lower is closer.
     * An abbreviation scores 1, and a misspelling scores its number of wrong letters. Any other
     * difference, such as a correct name in the wrong group, scores more than {@link #MAX_TYPOS}.
     */
    private int cost(KnownSetting setting) {
        List<String> written = mentionsUs() ? rest : words;
        List<String> real = setting.words();
        int least = Integer.MAX_VALUE;
        // The name of a map setting is followed by an arbitrary map key, which must not count as a
        // typo. It is unknown where that key begins, so try every position.
        for (int end = setting.shape() == Shape.MAP ? 1 : written.size();
                end <= written.size();
                end++) {
            for (int extra = 0; extra < end; extra++) {
                for (int missing = 0; missing < real.size(); missing++) {
                    String name = join(real, missing, real.size());
                    String text = join(written, extra, end);
                    int typos = isAbbreviation(text, name, real) ? 1 : distance(text, name);
                    int moved = extra + missing;
                    boolean isMisspelling =
                            moved == 0 && typos <= Math.min(MAX_TYPOS, name.length() / 3);
                    least = Math.min(least, isMisspelling ? typos : MAX_TYPOS + 3 * typos + moved);
                }
            }
        }
        return least;
    }

    /**
     * Returns whether {@code text} is the setting's name with its last word cut short, such as
     * {@code bridge.token} for {@code bridge.token-file}.
     */
    private static boolean isAbbreviation(String text, String name, List<String> real) {
        int missing = name.length() - text.length();
        return missing > 0
                && name.startsWith(text)
                && missing <= real.get(real.size() - 1).length() - MIN_ABBREVIATION;
    }

    private static String join(List<String> words, int from, int to) {
        return String.join("", words.subList(from, to));
    }

    private static boolean isNear(String a, String b, int typos) {
        return Math.abs(a.length() - b.length()) <= typos && distance(a, b) <= typos;
    }

    /** Counts the letters that must be added, removed, replaced or swapped with their neighbor. */
    private static int distance(String a, String b) {
        int[][] edits = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    edits[i][j] = i + j;
                    continue;
                }
                int replaced = edits[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                edits[i][j] = Math.min(replaced, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
                if (i > 1
                        && j > 1
                        && a.charAt(i - 1) == b.charAt(j - 2)
                        && a.charAt(i - 2) == b.charAt(j - 1)) {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[a.length()][b.length()];
    }
}
