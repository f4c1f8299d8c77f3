package io.gossipdiscovery.internal.transport.seeds;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.common.HostPort;
import io.gossipdiscovery.internal.config.DefaultSeeds;
import io.gossipdiscovery.model.Address;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A seed of the form {@code host} or {@code host:port}, with an IP address or a name as the host.
 *
 * @param isList whether the seed has the prefix {@code dns:}, and so names a list of nodes that may be empty
 */
record HostSeed(HostPort address, boolean isList) implements SeedSource {

    /**
     * Reads a host with a port, or one without, which stands for all default ports.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    static HostSeed of(String text) {
        return HostPort.parse(text)
                .filter(it -> it.port() != 0)
                .map(it -> new HostSeed(it, false))
                .orElseThrow(() -> new IllegalArgumentException(
                        "seeds must be host:port, such as 10.0.0.8:7946, seeds.example:7946 or [::1]:7946, or srv:name or file:path, but one is '"
                                + text + "'"));
    }

    private IntStream ports() {
        return address.hasPort() ? IntStream.of(address.port()) : DefaultSeeds.ports();
    }

    /** Returns whether a seed names a host that should always have an address. */
    static boolean isPlain(SeedSource source) {
        return source instanceof HostSeed seed && !seed.isList;
    }

    /** Returns whether a seed is an IP address, which needs no lookup. */
    static boolean isLiteral(SeedSource source) {
        return source instanceof HostSeed seed && seed.address.isLiteral();
    }

    @Override
    public List<Address> resolve() {
        try {
            return Stream.of(InetAddress.getAllByName(address.host()))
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
        return address.toString();
    }
}
