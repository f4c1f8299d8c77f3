package io.gossipdiscovery.internal.transport.seeds;

import io.gossipdiscovery.model.Address;
import java.util.List;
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

    static IntStream ports() {
        return IntStream.rangeClosed(FIRST_PORT, LAST_PORT);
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
