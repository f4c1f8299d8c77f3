package io.gossipdiscovery.internal.transport.seeds;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.model.Address;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A seed of the form {@code host} or {@code host:port}, with an IP address or a name as the host.
 */
record HostSeed(String host, int port) implements SeedSource {
    /** Regular expression for a host name. It checks only the length and the allowed characters. */
    static final String NAME = "[\\p{L}\\p{N}._-]{1,253}";

    private static final Pattern FORM = Pattern.compile("(" + NAME + "|\\[.+]):(\\d{1,5})");

    private static final Pattern LITERAL = Pattern.compile("[\\d.]+|\\[.+]");

    /**
     * A number alone is a port whose host was forgotten, although the JDK would take it for an
     * address.
     */
    private static final Pattern HOST = Pattern.compile("(?!\\d+$)" + NAME + "|\\[.+]");

    private static final int ANY_DEFAULT_PORT = 0;

    /**
     * Reads {@code host:port}.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    static HostSeed of(String text) {
        Matcher form = FORM.matcher(text);
        int port = form.matches() ? Integer.parseInt(form.group(2)) : 0;
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException("seeds must be host:port, such as 10.0.0.8:7946, seeds.example:7946 or"
                    + " [::1]:7946, or srv:name or file:path, but one is '"
                    + text
                    + "'");
        }
        return new HostSeed(form.group(1), port);
    }

    /** Parses a host with a port, or one without, which stands for all default ports. */
    static HostSeed withOptionalPort(String text) {
        return HOST.matcher(text).matches() ? new HostSeed(text, ANY_DEFAULT_PORT) : of(text);
    }

    boolean hasAnyDefaultPort() {
        return port == ANY_DEFAULT_PORT;
    }

    private IntStream ports() {
        return hasAnyDefaultPort()
                ? IntStream.rangeClosed(DefaultSeeds.FIRST_PORT, DefaultSeeds.LAST_PORT)
                : IntStream.of(port);
    }

    /** Returns whether a seed is an IP address, which needs no lookup. */
    static boolean isLiteral(SeedSource source) {
        return source instanceof HostSeed seed && LITERAL.matcher(seed.host).matches();
    }

    @Override
    public List<Address> resolve() {
        try {
            return Stream.of(InetAddress.getAllByName(host))
                    .flatMap(ip -> ports().mapToObj(it -> Address.of(ip, it)))
                    .toList();
        } catch (UnknownHostException e) {
            // The JDK reports "host: reason", but on Windows "reason (host)".
            String detail = String.valueOf(e.getMessage()).replaceFirst("^([^:]+) \\((.+)\\)$", "$2: $1");
            throw new UncheckedIOException("unknown host " + detail, e);
        }
    }

    @Override
    public String toString() {
        return hasAnyDefaultPort() ? host : host + ":" + port;
    }
}
