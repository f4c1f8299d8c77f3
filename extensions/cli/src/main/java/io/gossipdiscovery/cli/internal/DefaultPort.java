package io.gossipdiscovery.cli.internal;

import io.gossipdiscovery.model.Address;

import java.util.List;
import java.util.stream.IntStream;

/** Adds the default gossip port to node addresses that were given without a port. */
public final class DefaultPort {
    public static final int FIRST = 7946;
    public static final int LAST = 7955;
    private static final String DNS = "dns:";

    private DefaultPort() {}

    /** Returns the addresses that nodes on this machine take by default. */
    public static List<String> local() {
        return at(Address.of("127.0.0.1", FIRST));
    }

    /**
     * Returns a {@code host:port} address for each default gossip port, from {@link #FIRST} to
     * {@link #LAST}, on the given host.
     */
    public static List<String> at(Address host) {
        return IntStream.rangeClosed(FIRST, LAST)
                .mapToObj(port -> host.withPort(port).toString())
                .toList();
    }

    /**
     * Normalizes a seed from the command line: removes a {@code dns:} prefix, and adds the default
     * port if none is given.
     */
    public static String seed(String given) {
        String text = given.strip();
        if (text.startsWith("srv:") || text.startsWith("file:")) {
            return text;
        }
        return withPort(text.startsWith(DNS) ? text.substring(DNS.length()) : text);
    }

    /** Adds the default port to a host without one. */
    public static String withPort(String text) {
        if (!text.startsWith("[") && text.indexOf(':') != text.lastIndexOf(':')) {
            return "[" + text + "]:" + FIRST;
        }
        return text.endsWith("]") || !text.contains(":") ? text + ":" + FIRST : text;
    }
}
