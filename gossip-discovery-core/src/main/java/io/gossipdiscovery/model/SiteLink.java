package io.gossipdiscovery.model;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.common.TextSanitizer;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The state of a connection between two <em>sites</em>, which are separate clusters. It is reported
 * by the <em>link node</em>, the local node that maintains the connection. Immutable.
 *
 * @param home the name of the link node's own site
 * @param site the name of the other site
 * @param order the other site's position in the failover order, starting at 0
 * @param since when the link entered its current state, by the clock of the link node. It is used
 *     only for display
 * @param roundTrip the usual time for a request and its answer; zero if it is unknown
 * @param problem a human-readable description of what is wrong, such as "west uses another key", or
 *     an empty string. Even a working link may report a problem with one service. The text is
 *     truncated to 200 characters
 * @param homeWeight the weight of the link node's own site, from 0 to {@link #FULL_WEIGHT}. For
 *     example, at 30, the site accepts only 30 % of the calls that would normally fail over to it
 * @since 0.1.0
 */
@UnstableApi
public record SiteLink(
        String home,
        String site,
        int order,
        State state,
        Instant since,
        Duration roundTrip,
        String problem,
        int homeWeight) {

    /**
     * The default weight of a site, at which it accepts 100 % of its share of failover calls. An
     * operator lowers the weight to drain the site.
     */
    public static final int FULL_WEIGHT = 100;

    /** Maximum number of sites to which one node has links. */
    public static final int MAX_LINKS = Limits.LINKS;

    private static final int MAX_NAME_CHARS = 32;
    private static final int MAX_PROBLEM_CHARS = 200;
    private static final Instant LATEST = Instant.ofEpochMilli(Long.MAX_VALUE);
    private static final Duration MAX_ROUND_TRIP = Duration.ofDays(1);
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*(-[a-z0-9]+)*");

    /** The state of a link, best first. */
    @UnstableApi
    public enum State {
        /**
         * The other site has answered within the last few seconds, so its list of instances is up
         * to date.
         */
        LINKED,
        /**
         * The node that links to the other site has just started, and is waiting for that site's
         * first answer.
         */
        CONNECTING,
        /** The other site does not answer. Its instances get calls only if there are no others. */
        DISCONNECTED,
        /**
         * This site only offers its services to the other site. It imports none from there, so it
         * does not poll that site.
         */
        EXPORT_ONLY
    }

    /**
     * Validates the components, and escapes any invisible characters in the {@code problem} text.
     *
     * @throws IllegalArgumentException if {@code home} or {@code site} is {@linkplain #isName not a
     *     valid site name}, if the two are equal, if {@code order} is negative, if {@code since} is
     *     before 1970, or if {@code roundTrip} is negative or longer than a day
     */
    public SiteLink {
        if (!isName(home) || !isName(site) || home.equals(site)) {
            throw new IllegalArgumentException("a link needs the names of two different sites");
        }
        if (order < 0 || roundTrip.isNegative()) {
            throw new IllegalArgumentException("the order or the round trip of a link is negative");
        }
        Objects.requireNonNull(state, "state");
        checkWeight(homeWeight);
        if (since.isBefore(Instant.EPOCH) || since.isAfter(LATEST) || roundTrip.compareTo(MAX_ROUND_TRIP) > 0) {
            throw new IllegalArgumentException("the time or the round trip of a link is out of range");
        }
        problem = TextSanitizer.escape(problem);
        if (problem.codePointCount(0, problem.length()) > MAX_PROBLEM_CHARS) {
            int end = problem.offsetByCodePoints(0, MAX_PROBLEM_CHARS - 3);
            problem = problem.substring(0, end) + "...";
        }
    }

    /**
     * Creates a link whose {@code homeWeight} is {@link #FULL_WEIGHT}, so that the local site
     * accepts its full share of failover calls.
     */
    public SiteLink(
            String home, String site, int order, State state, Instant since, Duration roundTrip, String problem) {
        this(home, site, order, state, since, roundTrip, problem, FULL_WEIGHT);
    }

    static void checkWeight(int weight) {
        if (weight < 0 || weight > FULL_WEIGHT) {
            throw new IllegalArgumentException("the weight of a site is not a percentage: " + weight);
        }
    }

    /**
     * Returns whether a text can be the name of a site: up to 32 lower-case letters, digits and
     * single hyphens, with a letter first and no hyphen last.
     */
    public static boolean isName(String text) {
        return text.length() <= MAX_NAME_CHARS && NAME.matcher(text).matches();
    }

    static void checkName(String site) {
        if (!isName(site)) {
            throw new IllegalArgumentException("'" + TextSanitizer.of(site) + "' is not a valid name for a site");
        }
    }
}
