package io.gossipdiscovery.cli.internal;

import io.gossipdiscovery.internal.transport.seeds.DefaultSeeds;
import io.gossipdiscovery.model.Address;
import java.util.List;

/** Adds the default gossip port to node addresses that were given without a port. */
public final class DefaultPort {
    private static final String DNS = "dns:";

    private DefaultPort() {}

    /** Returns the addresses that nodes on this machine take by default. */
    public static List<String> local() {
        return DefaultSeeds.of(Address.of("127.0.0.1", DefaultSeeds.FIRST_PORT));
    }

    /**
     * Normalizes a seed from the command line: a {@code dns:} name gets the default port, and an
     * IPv6 address its brackets.
     */
    public static String seed(String given) {
        String text = given.strip();
        if (text.startsWith("srv:") || text.startsWith("file:")) {
            return text;
        }
        return text.startsWith(DNS) ? withPort(text.substring(DNS.length())) : withBrackets(text);
    }

    /** Adds the default port to a host without one. */
    public static String withPort(String given) {
        String text = withBrackets(given);
        return text.endsWith("]") || !text.contains(":") ? text + ":" + DefaultSeeds.FIRST_PORT : text;
    }

    private static String withBrackets(String text) {
        return !text.startsWith("[") && text.indexOf(':') != text.lastIndexOf(':') ? "[" + text + "]" : text;
    }
}
