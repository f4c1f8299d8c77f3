package io.gossipdiscovery.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.spring.node.GossipNode;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.cache.Cache;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;

/** Runs the same random code against a bare and a shared cache. All results must be equal. */
class SameAsBareCacheTest {
    private static final List<String> KEYS = List.of("a", "b", "c");
    private static final int STEPS = 5_000;
    private static final Runnable NOTHING = () -> {};

    /**
     * Calls that a transaction-aware cache does not defer. They overtake its deferred puts, so that
     * the bare cache ends with a stale value, which the shared cache evicts.
     */
    private static final Set<Integer> IMMEDIATE_CHANGES = Set.of(4, 6, 11, 13, 14);

    private final long seed = Long.getLong("cache.seed", System.nanoTime());

    @ParameterizedTest
    @EnumSource(Shop.Setup.class)
    void eachOperationAndAnnotationGivesTheSameResult(Shop.Setup setup) {
        GossipNode node = new GossipNode(Shop.newCluster(), Duration.ZERO);

        List<String> bare = new Program(setup, null).run();
        List<String> shared = new Program(setup, node).run();

        int same = 0;
        while (same < bare.size() && bare.get(same).equals(shared.get(same))) {
            same++;
        }
        assertThat(shared.subList(Math.max(0, same - 15), Math.min(same + 1, shared.size())))
                .as("%s, -Dcache.seed=%d", setup, seed)
                .isEqualTo(bare.subList(Math.max(0, same - 15), Math.min(same + 1, bare.size())));
        assertThat(bare).hasSizeGreaterThan(STEPS);
    }

    /** A later check would show the stale value, and could evict the application's next one. */
    @Test
    void aStaleValueIsGoneBeforeItsAsynchronousLoadEnds() {
        GossipNode node = new GossipNode(Shop.newCluster(), Duration.ZERO);
        try (Shop shop = new Shop(Shop.Setup.SIMPLE, Map.of(), node)) {
            CompletableFuture<Integer> load = new CompletableFuture<>();
            CompletableFuture<Object> cachedAfterLoad =
                    shop.cache().retrieve("a", () -> load).thenApply(price -> shop.cached("a"));

            shop.context.getBean(SharedCaches.class).cleared(List.of("prices"));
            load.complete(1);

            assertThat(cachedAfterLoad.join()).isNull();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SIMPLE", "ASYNC_CAFFEINE"})
    void anAsynchronousLoadFailsInTheSameWay(Shop.Setup setup) {
        GossipNode node = new GossipNode(Shop.newCluster(), Duration.ZERO);

        assertThat(failureOfLoad(setup, node)).isEqualTo(failureOfLoad(setup, null));
    }

    private static String failureOfLoad(Shop.Setup setup, GossipNode node) {
        try (Shop shop = new Shop(setup, Map.of(), node)) {
            CompletableFuture<Integer> load = new CompletableFuture<>();
            CompletableFuture<Integer> value = shop.cache().retrieve("a", () -> load);
            load.completeExceptionally(new CancellationException("no price"));
            return value.handle((price, failure) -> failure.toString()).join();
        }
    }

    private final class Program {
        private final Random random = new Random(seed);
        private final Map<String, Integer> database = new HashMap<>();
        private final List<String> results = new ArrayList<>();

        private final Shop shop;
        private final Cache kept;
        private final boolean isDeferring;
        private int price;

        Program(Shop.Setup setup, GossipNode node) {
            isDeferring = setup == Shop.Setup.TRANSACTION_AWARE;
            shop = new Shop(setup, database, node);
            kept = shop.cache();
        }

        List<String> run() {
            try (shop) {
                for (int i = 0; i < STEPS; i++) {
                    switch (random.nextInt(8)) {
                        case 0 -> {
                            results.add("commit");
                            shop.commit(this::transaction);
                            readAll();
                        }
                        case 1 -> {
                            results.add("roll back");
                            shop.rollBack(this::transaction);
                            readAll();
                        }
                        default -> step();
                    }
                }
            }
            return results;
        }

        private void transaction() {
            for (int i = random.nextInt(6); i > 0; i--) {
                step();
            }
            results.add("end");
        }

        /**
         * Reads through the cache. After a commit, the shared cache evicts again what the
         * transaction has evicted, so only the values are equal, not the number of loads.
         */
        private void readAll() {
            KEYS.forEach(key -> results.add(key + " is " + shop.prices.get(key, NOTHING)));
        }

        /** Makes one call. Each call that stores a value keeps cache and database equal. */
        private void step() {
            String key = KEYS.get(random.nextInt(KEYS.size()));
            Cache cache = random.nextBoolean() ? kept : shop.cache();
            Runnable load = () -> results.add("load");
            int call = random.nextInt(17);
            if (isDeferring
                    && TransactionSynchronizationManager.isSynchronizationActive()
                    && IMMEDIATE_CHANGES.contains(call)) {
                return;
            }
            Object result;
            try {
                result =
                        switch (call) {
                            case 0 -> shop.prices.get(key, load);
                            case 1 -> shop.prices.getSynchronized(key, load);
                            case 2 -> shop.prices.set(key, ++price, NOTHING);
                            case 3 -> run(() -> shop.prices.setAndEvict(key, ++price));
                            case 4 -> run(() -> shop.prices.evictAndSet(key, ++price));
                            case 5 -> run(() -> shop.prices.setAndClear(key, ++price));
                            case 6 -> shop.prices.clearAndSet(key, ++price);
                            case 7 -> cache.get(key);
                            case 8 -> cache.get(key, Integer.class);
                            case 9 -> cache.get(key, () -> database.get(key));
                            case 10 ->
                                    run(
                                            () -> {
                                                database.put(key, ++price);
                                                cache.put(key, price);
                                            });
                            case 11 -> cache.putIfAbsent(key, database.get(key));
                            case 12 -> run(() -> cache.evict(key));
                            case 13 -> cache.evictIfPresent(key);
                            case 14 ->
                                    random.nextBoolean() ? cache.invalidate() : run(cache::clear);
                            case 15 ->
                                    Optional.ofNullable(cache.retrieve(key))
                                            .map(CompletableFuture::join);
                            default ->
                                    cache.retrieve(
                                                    key,
                                                    () ->
                                                            CompletableFuture.completedFuture(
                                                                    database.get(key)))
                                            .join();
                        };
            } catch (RuntimeException e) {
                result = e.getClass();
            }
            results.add("call " + call + " for " + key + ": " + result);
        }

        private Object run(Runnable call) {
            call.run();
            return "done";
        }
    }
}
