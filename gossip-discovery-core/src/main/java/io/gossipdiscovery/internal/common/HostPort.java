package io.gossipdiscovery.internal.common;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A host with an optional port, as people write it in a setting. This class does no DNS lookups.
 *
 * @param host a name, an IPv4 address, or an IPv6 address without brackets
 * @param port 0 to 65535, or {@link #NO_PORT}
 */
public record HostPort(String host, int port) {
    public static final int NO_PORT = -1;

    /** Regular expression for a host name. Unlike a URL's host, the name of a container may have underscores. */
    public static final String NAME = "[\\p{L}\\p{N}._-]{1,253}";

    private static final Pattern FORM = Pattern.compile("(?:\\[(.*:.*)]|(" + NAME + "))(?::(\\d{1,5}))?");
    private static final Pattern LITERAL = Pattern.compile("[\\d.]+|.*:.*");

    private static final String OCTET = "(25[0-5]|2[0-4]\\d|[01]?\\d?\\d)";

    /** The JDK would also take 7946 and 10.77.3 for addresses, and 10.77.0.256 for a name. */
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");

    /** Reads {@code host} or {@code host:port}, with IPv6 in brackets. Returns empty for any other text. */
    public static Optional<HostPort> parse(String text) {
        Matcher form = FORM.matcher(text.strip());
        if (!form.matches()) {
            return Optional.empty();
        }
        String host = form.group(1) != null ? form.group(1) : form.group(2);
        return Optional.of(new HostPort(host, form.group(3) == null ? NO_PORT : Integer.parseInt(form.group(3))))
                .filter(it -> it.port <= 65535 && (!it.isLiteral() || ip(host).isPresent()));
    }

    /** Reads an IP address without brackets. Returns empty for any other text. */
    public static Optional<InetAddress> ip(String host) {
        boolean isV6 = host.contains(":");
        try {
            // The JDK does no DNS lookup for IPv4 literals or bracketed IPv6 literals.
            return isV6 || IPV4.matcher(host).matches()
                    ? Optional.of(InetAddress.getByName(isV6 ? "[" + host + "]" : host))
                    : Optional.empty();
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    /** Returns whether the host is an IP address, which needs no lookup. */
    public boolean isLiteral() {
        return LITERAL.matcher(host).matches();
    }

    public boolean hasPort() {
        return port != NO_PORT;
    }

    /** Returns this value if it has a port, and otherwise a copy with the given one. */
    public HostPort orPort(int otherwise) {
        return hasPort() ? this : new HostPort(host, otherwise);
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + (hasPort() ? ":" + port : "");
    }
}
