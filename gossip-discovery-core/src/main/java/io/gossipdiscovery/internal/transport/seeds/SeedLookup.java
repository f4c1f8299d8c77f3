package io.gossipdiscovery.internal.transport.seeds;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.model.Address;
import java.util.LinkedHashMap;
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
 */
public record SeedLookup(String source, List<Address> addresses, String failure) {

    private static final String PENDING = "no answer yet";

    static SeedLookup of(SeedSource source, List<Address> addresses, String failure) {
        return new SeedLookup(source.toString(), addresses, failure);
    }

    static SeedLookup pending(SeedSource source) {
        return of(source, List.of(), PENDING);
    }

    /** Returns whether the lookup has neither succeeded nor failed yet. */
    public boolean isPending() {
        return failure.equals(PENDING);
    }

    /** Returns the addresses that are still missing, given those that have been reached. */
    public List<Address> missing(Predicate<Address> isReached) {
        return missingGroups(isReached).stream().flatMap(List::stream).toList();
    }

    /** Returns the missing addresses in groups. A group is one address, or the default ports of one host in order. */
    public List<List<Address>> missingGroups(Predicate<Address> isReached) {
        Set<Address> all = Set.copyOf(addresses);
        Function<Address, Address> group = it -> DefaultSeeds.ports().anyMatch(port -> port == it.port())
                        && DefaultSeeds.ports().mapToObj(it::withPort).allMatch(all::contains)
                ? it.withPort(DefaultSeeds.FIRST_PORT)
                : it;
        return addresses.stream()
                .collect(Collectors.groupingBy(group, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(it -> it.stream().noneMatch(isReached))
                .toList();
    }
}
