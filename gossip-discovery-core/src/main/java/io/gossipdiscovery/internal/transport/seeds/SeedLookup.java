package io.gossipdiscovery.internal.transport.seeds;

import io.gossipdiscovery.model.Address;

import java.util.List;

/**
 * The latest lookup of a seed. Immutable.
 *
 * @param source the text of the seed in the settings, or the {@code toString} of its source
 * @param addresses the last addresses that it gave
 * @param failure why the last lookup failed, or empty
 */
public record SeedLookup(String source, List<Address> addresses, String failure) {}
