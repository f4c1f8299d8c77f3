package io.gossipdiscovery.internal.transport.seeds;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.common.DaemonThreads;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/** Looks up several seeds at the same time, so that the delays of slow names do not add up. */
final class ParallelLookup {
    /** If this many lookups are running, further ones wait. */
    private static final int MAX_THREADS = 16;

    private ParallelLookup() {}

    /**
     * Returns the results of the sources in the same order. Once one source has an address, this method waits only for
     * the grace period, and a source that has not answered by then has no addresses in the result. An interrupt ends
     * the wait early.
     */
    static List<SeedLookup> of(List<? extends SeedSource> sources, long graceNanos) {
        if (sources.size() == 1 || sources.stream().allMatch(HostSeed::isLiteral)) {
            return sources.stream().map(ParallelLookup::lookUp).toList();
        }
        ExecutorService threads = Executors.newFixedThreadPool(MAX_THREADS, DaemonThreads.factory("gossip-seeds"));
        try {
            List<CompletableFuture<SeedLookup>> lookups = sources.stream()
                    .map(it -> CompletableFuture.supplyAsync(() -> lookUp(it), threads))
                    .toList();
            awaitAnswers(lookups, graceNanos);
            return IntStream.range(0, sources.size())
                    .mapToObj(i -> lookups.get(i).getNow(SeedLookup.pending(sources.get(i))))
                    .toList();
        } finally {
            threads.shutdownNow();
        }
    }

    private static void awaitAnswers(List<CompletableFuture<SeedLookup>> lookups, long graceNanos) {
        CompletableFuture<Void> all = CompletableFuture.allOf(lookups.toArray(CompletableFuture[]::new));
        CompletableFuture<Void> firstAddress = new CompletableFuture<>();
        for (CompletableFuture<SeedLookup> lookup : lookups) {
            lookup.thenAccept(it -> {
                if (!it.addresses().isEmpty()) {
                    firstAddress.complete(null);
                }
            });
        }
        DaemonThreads.await(CompletableFuture.anyOf(all, firstAddress), Long.MAX_VALUE);
        DaemonThreads.await(all, graceNanos);
    }

    private static SeedLookup lookUp(SeedSource source) {
        try {
            return SeedLookup.found(source, source.resolve());
        } catch (RuntimeException e) {
            return SeedLookup.failed(source, List.of(), e);
        }
    }
}
