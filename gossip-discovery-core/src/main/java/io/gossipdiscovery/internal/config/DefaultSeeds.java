package io.gossipdiscovery.internal.config;

import io.gossipdiscovery.model.Address;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The ports through which applications and agents on one machine find each other without settings.
 */
public final class DefaultSeeds {

    /** First port that a node tries if {@code bind.port} is not set. */
    public static final int FIRST_PORT = 7946;

    /** Last port that a node tries if {@code bind.port} is not set. */
    public static final int LAST_PORT = 7955;

    private DefaultSeeds() {}

    public static IntStream ports() {
        return IntStream.rangeClosed(FIRST_PORT, LAST_PORT);
    }

    /**
     * Divides addresses into seeds, and keeps their order. All default ports of one host are one seed, because a host
     * without a port stands for them. Any other address is a seed of its own.
     */
    public static List<List<Address>> group(List<Address> addresses) {
        Set<Address> all = Set.copyOf(addresses);
        Function<Address, Address> seed = it -> it.port() >= FIRST_PORT
                        && it.port() <= LAST_PORT
                        && ports().mapToObj(it::withPort).allMatch(all::contains)
                ? it.withPort(FIRST_PORT)
                : it;
        return List.copyOf(addresses.stream()
                .distinct()
                .collect(Collectors.groupingBy(seed, LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    /**
     * Returns a loopback seed for each default port, or none if the node does not listen on
     * loopback.
     */
    public static List<String> of(Address bound) {
        if (!bound.isLoopback()) {
            return List.of();
        }
        Address usual = Address.of(bound.isV4() ? "127.0.0.1" : "::1", bound.port());
        return Stream.of(bound, usual)
                .distinct()
                .flatMap(host -> ports().mapToObj(host::withPort))
                .map(Address::toString)
                .toList();
    }
}
