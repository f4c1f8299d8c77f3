package io.gossipdiscovery.model;

import io.gossipdiscovery.annotation.UnstableApi;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A service in a <em>lane</em>, which is a named set of preview instances that get only the
 * requests that have its lane header. Immutable.
 *
 * @param service the name of the service
 * @param lane the name of the lane
 * @since 0.1.0
 */
@UnstableApi
public record ServiceLane(String service, String lane) {

    /** Describes the valid names of lanes, for error messages. */
    public static final String NAME_RULE =
            "Use up to 63 lower-case letters, digits and hyphens, with no hyphen at either end, as in pr-42.";

    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    /** No registered service has this character in its name. */
    private static final char SEPARATOR = '@';

    /** Returns whether a text is a valid name for a lane. */
    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    /** Reads the result of {@link #toString}. Returns empty for the name of a shared service. */
    public static Optional<ServiceLane> parse(String name) {
        int at = name.indexOf(SEPARATOR);
        return at < 0 ? Optional.empty() : Optional.of(new ServiceLane(name.substring(0, at), name.substring(at + 1)));
    }

    /** Returns a name for display, such as {@code orders@pr-42}. No lookup finds that name. */
    @Override
    public String toString() {
        return service + SEPARATOR + lane;
    }
}
