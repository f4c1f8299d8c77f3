package io.gossipdiscovery.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.config.GossipConfig;
import io.gossipdiscovery.spring.node.GossipNode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.cache.Cache;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Two instances share a database. After one has changed a price, neither keeps the old one. */
@ParameterizedClass
@EnumSource(Shop.Setup.class)
class NoStaleValueTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Runnable NOTHING = () -> {};

    private final Map<String, Integer> database = new ConcurrentHashMap<>(Map.of("shoes", 1));
    private final GossipConfig cluster = Shop.newCluster();
    private final Shop.Setup setup;
    private final Shop there;
    private final Shop here;

    NoStaleValueTest(Shop.Setup setup) {
        this.setup = setup;
        there = start();
        here = start(node(there).self().address().toString());
        node(there).joined().join();
        node(here).joined().join();
        here.prices.get("shoes", NOTHING);
        there.prices.get("shoes", NOTHING);
    }

    @AfterEach
    void stop() {
        here.close();
        there.close();
    }

    @Test
    void eachKindOfChangeReachesTheOtherInstance() {
        Cache kept = here.cache();
        List<IntConsumer> changes =
                List.of(
                        price -> here.prices.set("shoes", price, NOTHING),
                        price -> here.prices.setAndEvict("shoes", price),
                        price -> here.prices.setAndClear("shoes", price),
                        price -> here.prices.clearAndSet("shoes", price),
                        price -> {
                            database.put("shoes", price);
                            kept.get("shoes");
                            kept.put("shoes", price);
                        },
                        price -> {
                            database.put("shoes", price);
                            kept.evictIfPresent("shoes");
                        },
                        price -> {
                            database.put("shoes", price);
                            kept.invalidate();
                        });
        int price = 1;
        for (IntConsumer change : changes) {
            change.accept(++price);
            assertThatBothRead(price);
            int committed = ++price;
            here.commit(() -> change.accept(committed));
            assertThatBothRead(committed);
        }
    }

    @Test
    void aPutAfterAMissIsAChangeUnlessAnAnnotationHasLoadedTheValue() {
        database.put("hats", 1);
        there.prices.get("hats", NOTHING);
        here.prices.get("hats", NOTHING);
        awaitEvictions(here, there);
        assertThat(there.cached("hats")).isEqualTo(1);

        database.put("caps", 1);
        there.prices.get("caps", NOTHING);
        Cache kept = here.cache();
        assertThat(kept.get("caps")).isNull();
        kept.put("caps", 2);
        awaitEvictions(here, there);
        assertThat(there.cached("caps")).isNull();
    }

    @Test
    void anEvictionAfterTheCommitIsNotLost() {
        here.commit(
                () ->
                        TransactionSynchronizationManager.registerSynchronization(
                                new TransactionSynchronization() {
                                    @Override
                                    public void afterCommit() {
                                        here.prices.setAndEvict("shoes", 2);
                                    }
                                }));

        assertThatBothRead(2);
    }

    @Test
    void aValueThatOthersLoadBeforeTheCommitIsNotKept() {
        here.commit(
                () -> {
                    here.cache().evictIfPresent("shoes");
                    inAnotherThread(
                            () -> {
                                awaitEvictions(here, there);
                                here.prices.get("shoes", NOTHING);
                                there.prices.get("shoes", NOTHING);
                            });
                    database.put("shoes", 2);
                });

        assertThatBothRead(2);
    }

    @Test
    void aValueThatIsEvictedDuringItsLoadIsNotKept() {
        there.prices.setAndEvict("shoes", 2);
        awaitEvictions(there, here);

        here.commit(
                () ->
                        here.prices.get(
                                "shoes",
                                () ->
                                        inAnotherThread(
                                                () -> {
                                                    there.prices.setAndEvict("shoes", 3);
                                                    awaitEvictions(there, here);
                                                })));

        assertThatBothRead(3);
    }

    @Test
    void ofTwoPutsAtTheSameTimeTheEarlierIsNotKept() {
        here.prices.set(
                "shoes",
                2,
                () -> {
                    there.prices.set("shoes", 3, NOTHING);
                    awaitEvictions(there, here);
                });

        assertThatBothRead(3);
    }

    @Test
    void aSlowPutDoesNotOutliveALaterChangeOnTheSameInstance() {
        here.prices.set(
                "shoes", 2, () -> inAnotherThread(() -> here.prices.setAndEvict("shoes", 3)));
        assertThatBothRead(3);

        here.prices.set(
                "shoes", 4, () -> inAnotherThread(() -> here.prices.set("shoes", 5, NOTHING)));
        assertThatBothRead(5);
    }

    @Test
    void aStuckListenerDelaysNoEviction() {
        CompletableFuture<Void> release = new CompletableFuture<>();
        node(there).messaging().subscribe("slow", event -> release.join());
        try {
            for (int i = 0; i < 600; i++) {
                node(here).messaging().publish("slow", new byte[0]);
            }

            here.prices.setAndEvict("shoes", 2);

            assertThatBothRead(2);
        } finally {
            release.complete(null);
        }
    }

    @Test
    void aStuckLoadDelaysNoEviction() {
        CompletableFuture<Void> isLoading = new CompletableFuture<>();
        CompletableFuture<Void> release = new CompletableFuture<>();
        database.put("hats", 1);
        CompletableFuture<Integer> load =
                CompletableFuture.supplyAsync(
                        () ->
                                there.prices.getSynchronized(
                                        "hats",
                                        () -> {
                                            isLoading.complete(null);
                                            release.join();
                                        }),
                        task -> new Thread(task).start());
        isLoading.join();
        try {
            here.prices.setAndEvict("hats", 2);
            here.prices.setAndEvict("shoes", 2);
            assertThatBothRead(2);
            here.prices.setAndClear("shoes", 3);
            assertThatBothRead(3);
        } finally {
            release.complete(null);
        }
        load.join();
        assertThat(there.prices.get("hats", NOTHING)).isEqualTo(2);
    }

    @Test
    void aScopeWithoutATransactionDelaysNoEviction() {
        here.withoutTransaction(
                () -> {
                    here.prices.setAndEvict("shoes", 2);
                    await().atMost(LIMIT).until(() -> there.cached("shoes") == null);
                });
    }

    /** The node refuses a part of so many evictions at first. */
    @Test
    void aJobThatEvictsManyKeysAndEndsLeavesNoOldValue() {
        int keys = setup == Shop.Setup.CAFFEINE ? 60_000 : 5_000;
        for (int i = 0; i < keys; i++) {
            there.cache().get("key " + i, () -> 1);
        }

        try (Shop job = start(node(there).self().address().toString())) {
            for (int i = 0; i < keys; i++) {
                job.cache().evict("key " + i);
            }
        }

        await().atMost(LIMIT)
                .until(
                        () ->
                                IntStream.range(0, keys)
                                        .allMatch(i -> there.cached("key " + i) == null));
    }

    @Test
    void anEvictionDoesNotMakeReadersWaitForARunningLoad() throws Exception {
        assumeTrue(setup == Shop.Setup.SIMPLE, "its load holds the lock of the key");
        CompletableFuture<Void> isLoading = new CompletableFuture<>();
        CompletableFuture<Integer> load = new CompletableFuture<>();
        there.cache().evict("shoes");
        there.cache()
                .retrieve(
                        "shoes",
                        () -> {
                            isLoading.complete(null);
                            return load;
                        });
        isLoading.join();
        CompletableFuture<Integer> next;
        try {
            here.prices.setAndEvict("shoes", 2);
            await().atMost(LIMIT).until(() -> isEvicting(Thread.getAllStackTraces().keySet()));

            next =
                    CompletableFuture.supplyAsync(
                                    () -> {
                                        assertThat(there.cache().get("shoes")).isNull();
                                        return there.cache()
                                                .retrieve(
                                                        "shoes",
                                                        () -> CompletableFuture.completedFuture(2));
                                    },
                                    task -> new Thread(task).start())
                            .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        } finally {
            load.complete(1);
        }
        assertThat(next).succeedsWithin(LIMIT).isEqualTo(2);
    }

    private static boolean isEvicting(Set<Thread> threads) {
        return threads.stream()
                .anyMatch(
                        it ->
                                it.getName().equals("gossip-cache")
                                        && it.getState() == Thread.State.BLOCKED);
    }

    private void assertThatBothRead(int price) {
        assertThat(here.prices.get("shoes", NOTHING)).isEqualTo(price);
        await().pollInterval(Duration.ofMillis(2))
                .atMost(LIMIT)
                .until(() -> there.prices.get("shoes", NOTHING) == price);
    }

    /** Waits until an instance has applied all evictions that another has sent so far. */
    private static void awaitEvictions(Shop from, Shop to) {
        String marker = UUID.randomUUID().toString();
        to.cache().get(marker, () -> 1);
        from.cache().evict(marker);
        await().pollInterval(Duration.ofMillis(2))
                .atMost(LIMIT)
                .until(() -> to.cached(marker) == null);
    }

    private static void inAnotherThread(Runnable work) {
        CompletableFuture.runAsync(work, task -> new Thread(task).start()).join();
    }

    private Shop start(String... seeds) {
        return new Shop(setup, database, new GossipNode(cluster.seeds(seeds), LIMIT));
    }

    private static GossipDiscovery node(Shop shop) {
        return shop.context.getBean(GossipNode.class).discovery();
    }
}
