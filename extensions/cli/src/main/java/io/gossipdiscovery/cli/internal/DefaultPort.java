package io.gossipdiscovery.cli.internal;

import io.gossipdiscovery.internal.common.HostPort;
import io.gossipdiscovery.internal.config.DefaultSeeds;
import io.gossipdiscovery.model.Address;
import java.util.List;

/** Adds the default gossip port to node addresses that were given without a port. */
public final class DefaultPort {

    private DefaultPort() {}

    /** Returns the addresses that nodes on this machine take by default. */
    public static List<String> local() {
        return DefaultSeeds.of(Address.of("127.0.0.1", DefaultSeeds.FIRST_PORT));
    }

    /** Gives an IPv6 address its brackets, which the command line lets people leave out if there is no port. */
    public static String seed(String given) {
        String text = given.strip();
        return HostPort.ip(text).isPresent() ? new HostPort(text, HostPort.NO_PORT).toString() : text;
    }

    /** Adds the default port to a host without one. */
    public static String withPort(String given) {
        return HostPort.parse(seed(given))
                .map(it -> it.orPort(DefaultSeeds.FIRST_PORT).toString())
                .orElse(given);
    }
}
