package io.gossipdiscovery.internal.transport.seeds;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.config.DefaultSeeds;
import io.gossipdiscovery.model.Address;
import java.util.List;
import java.util.function.Predicate;

/**
 * The latest lookup of a seed. Immutable.
 *
 * @param source the text of the seed in the settings, or the {@code toString} of its source
 * @param addresses the last addresses that it gave
 * @param failure why the last lookup failed, or empty
 * @param isMissing whether the seed lacks something that even the first node of a cluster would find: it is a plain
 *     host name without an address, or a file that is missing or invalid
 */
public record SeedLookup(String source, List<Address> addresses, String failure, boolean isMissing) {

    private static final String PENDING = "no answer yet";

    static SeedLookup found(SeedSource source, List<Address> addresses) {
        return new SeedLookup(source.toString(), addresses, "", false);
    }

    static SeedLookup failed(SeedSource source, List<Address> earlier, Throwable cause) {
        String failure = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        // A file reports names without an address by another exception.
        return new SeedLookup(
                source.toString(),
                earlier,
                failure,
                HostSeed.isPlain(source) || (source instanceof FileSeed && cause instanceof IllegalArgumentException));
    }

    static SeedLookup pending(SeedSource source) {
        return new SeedLookup(source.toString(), List.of(), PENDING, HostSeed.isPlain(source));
    }

    /** Returns the addresses that a new node would find, which are none if the last lookup has failed. */
    public List<Address> current() {
        return failure.isEmpty() ? addresses : List.of();
    }

    /** Returns whether the lookup has neither succeeded nor failed yet. */
    public boolean isPending() {
        return failure.equals(PENDING);
    }

    /** Returns the {@linkplain DefaultSeeds#group groups} of addresses of which none has been reached. */
    public List<List<Address>> missingGroups(Predicate<Address> isReached) {
        return DefaultSeeds.group(addresses).stream()
                .filter(it -> it.stream().noneMatch(isReached))
                .toList();
    }
}
