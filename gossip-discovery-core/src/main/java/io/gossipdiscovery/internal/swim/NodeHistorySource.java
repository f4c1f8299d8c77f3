package io.gossipdiscovery.internal.swim;

import io.gossipdiscovery.internal.report.EndedInstance;
import io.gossipdiscovery.model.Address;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Supplies the diagnostic history, which is kept outside the protocol, for answers to read-only
 * clients.
 *
 * @param history returns what happened to the member at an address, one line for each step
 * @param ended returns the instances that stopped or were deregistered in the last hour, oldest
 *     first
 */
public record NodeHistorySource(
        Function<Address, List<String>> history, Supplier<List<EndedInstance>> ended) {}
