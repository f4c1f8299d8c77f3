package io.gossipdiscovery.internal.common;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Validates the strings from which callers build a URL, so that a value for one part of the URL
 * cannot alter the other parts. This class does no DNS lookups and is thread-safe.
 */
public final class UrlParts {
    private static final Pattern WORD = Pattern.compile("\\w[\\w.-]*");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9.-]+");
    private static final Pattern IPV6 = Pattern.compile("[0-9A-Fa-f.]*:[0-9A-Fa-f:.]*");
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");

    /**
     * Matches host names that end in a number, such as 2130706433 or 0177.0.0.1, which resolvers
     * interpret as IPv4 addresses.
     */
    private static final Pattern ENDS_IN_NUMBER = Pattern.compile("(.*\\.)?(\\d+|0[Xx]\\p{XDigit}*)\\.?");

    private static final Pattern SCHEME = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]*");
    private static final Pattern PORT = Pattern.compile("-1|\\d{1,5}");

    /**
     * URL schemes for which a client or gateway does not connect to the host, and which are
     * therefore not allowed.
     */
    private static final Set<String> LOCAL_SCHEMES = Set.of("file", "forward", "jar", "lb");

    private UrlParts() {}

    /**
     * Returns whether a text needs no escaping in any part of a URL, and begins with neither a dot
     * nor a hyphen.
     */
    public static boolean isWord(String text) {
        return WORD.matcher(text).matches();
    }

    /** Returns whether callers can use the name as the host in {@code http://name/}. */
    public static boolean isServiceName(String name) {
        return NAME.matcher(name).matches() && isUriHost(name);
    }

    /**
     * Returns whether the text is a host name, an IPv4 address of four decimal numbers without
     * leading zeros, or an IPv6 address without brackets and scope.
     */
    public static boolean isHost(String host) {
        if (IPV4.matcher(host).matches()) {
            return true;
        }
        if (IPV6.matcher(host).matches()) {
            return isUriHost("[" + host + "]");
        }
        return isServiceName(host) && !ENDS_IN_NUMBER.matcher(host).matches();
    }

    /** Returns whether the text can be the scheme of a network protocol (RFC 3986 §3.1). */
    public static boolean isScheme(String scheme) {
        return SCHEME.matcher(scheme).matches() && !LOCAL_SCHEMES.contains(scheme.toLowerCase(Locale.ROOT));
    }

    /** Returns whether the text is a number from 0 to 65535, or -1 for no port. */
    public static boolean isPort(String port) {
        return PORT.matcher(port).matches() && Integer.parseInt(port) <= 65535;
    }

    private static boolean isUriHost(String host) {
        try {
            return host.equals(new URI("http://" + host + "/").getHost());
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
