package io.gossipdiscovery.internal.join;

import io.gossipdiscovery.internal.config.DefaultSeeds;
import io.gossipdiscovery.model.Address;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;

/** The order in which members, clients and readers ask the addresses of their seeds, and which ones they skip. */
public final class SeedWalk {

    private SeedWalk() {}

    /**
     * Asks one address after the other: the preferred ones, then the first port of each seed, and then the further ports
     * of the hosts that were given without one. If such a host does not answer an attempt to connect, it is lost or its
     * firewall opens no more ports, so its further ports get the same answer without another timeout.
     *
     * @param isEnough gets the answer of each address, and ends the walk by returning true
     */
    public static void run(
            Collection<Address> preferred,
            List<Address> seeds,
            Function<Address, SeedAnswer> ask,
            BiPredicate<Address, SeedAnswer> isEnough) {
        Map<Address, List<Address>> groups = new HashMap<>();
        DefaultSeeds.group(seeds).forEach(ports -> ports.forEach(it -> groups.put(it, ports)));
        Set<Address> order = new LinkedHashSet<>(preferred);
        seeds.stream()
                .sorted(Comparator.comparingInt(
                        it -> groups.getOrDefault(it, List.of()).indexOf(it)))
                .forEachOrdered(order::add);

        Map<Address, SeedAnswer> skipped = new HashMap<>();
        for (Address seed : order) {
            SeedAnswer answer = Objects.requireNonNullElseGet(skipped.get(seed), () -> ask.apply(seed));
            // On loopback, only a process with a full backlog fails to accept a connection.
            if (answer.kind() == SeedAnswer.Kind.NO_CONNECTION && !seed.isLoopback()) {
                groups.getOrDefault(seed, List.of()).stream()
                        .filter(it -> it.port() > seed.port())
                        .forEach(it -> skipped.put(it, answer));
            }
            if (isEnough.test(seed, answer)) {
                return;
            }
        }
    }
}
