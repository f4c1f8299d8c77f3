package io.gossipdiscovery.internal.transport.seeds;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.common.DaemonThreads;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/** Looks up several seeds at the same time, so that a name for which DNS does not answer delays no other. */
final class ParallelLookup {
    /** Once one seed has an address, the others have this long to answer. Later answers are ignored. */
    private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** If this many lookups are running, further ones wait. */
    private static final int MAX_THREADS = 16;

    private ParallelLookup() {}

    /** Returns one result for each source, in their order. Blocks, but ends early if the thread is interrupted. */
    static List<SeedLookup> of(List<? extends SeedSource> sources) {
        if (sources.size() == 1 || sources.stream().allMatch(HostSeed::isLiteral)) {
            return sources.stream().map(ParallelLookup::lookUp).toList();
        }
        ExecutorService threads = Executors.newFixedThreadPool(MAX_THREADS, DaemonThreads.factory("gossip-seeds"));
        try {
            List<CompletableFuture<SeedLookup>> lookups = sources.stream()
                    .map(it -> CompletableFuture.supplyAsync(() -> lookUp(it), threads))
                    .toList();
            awaitAnswers(lookups);
            return IntStream.range(0, sources.size())
                    .mapToObj(i -> lookups.get(i).getNow(SeedLookup.pending(sources.get(i))))
                    .toList();
        } finally {
            threads.shutdownNow();
        }
    }

    private static void awaitAnswers(List<CompletableFuture<SeedLookup>> lookups) {
        CompletableFuture<Void> all = CompletableFuture.allOf(lookups.toArray(CompletableFuture[]::new));
        CompletableFuture<Void> firstAddress = new CompletableFuture<>();
        for (CompletableFuture<SeedLookup> lookup : lookups) {
            lookup.thenAccept(it -> {
                if (!it.addresses().isEmpty()) {
                    firstAddress.complete(null);
                }
            });
        }
        try {
            CompletableFuture.anyOf(all, firstAddress).get();
            all.get(GRACE_NANOS, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // the caller uses the answers that have arrived
        }
    }

    private static SeedLookup lookUp(SeedSource source) {
        try {
            return SeedLookup.of(source, source.resolve(), "");
        } catch (RuntimeException e) {
            return SeedLookup.of(source, List.of(), String.valueOf(e.getMessage()));
        }
    }
}
