package io.gossipdiscovery.internal.transport.seeds;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.model.Address;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The latest lookup of a seed. Immutable.
 *
 * @param source the text of the seed in the settings, or the {@code toString} of its source
 * @param addresses the last addresses that it gave
 * @param failure why the last lookup failed, or empty
 * @param isAnyPort whether the addresses are the default ports of some hosts, one of which is
 *     enough for each host
 */
public record SeedLookup(String source, List<Address> addresses, String failure, boolean isAnyPort) {

    static SeedLookup of(SeedSource source, List<Address> addresses, String failure) {
        return new SeedLookup(
                source.toString(), addresses, failure, source instanceof HostSeed it && it.hasAnyDefaultPort());
    }

    /** Returns the addresses that are still missing, given those that have been reached. */
    public List<Address> missing(Predicate<Address> isReached) {
        Function<Address, Address> target = it -> isAnyPort ? it.withPort(DefaultSeeds.FIRST_PORT) : it;
        Set<Address> reached = addresses.stream().filter(isReached).map(target).collect(Collectors.toSet());
        return addresses.stream()
                .filter(it -> !reached.contains(target.apply(it)))
                .toList();
    }
}
