package io.gossipdiscovery.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.spring.node.GossipNode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.cache.caffeine.CaffeineCacheManager;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** A Caffeine cache that loads its values itself. */
class CacheLoaderTest {
    private final Map<String, Integer> database = new ConcurrentHashMap<>(Map.of("shoes", 1));
    private final GossipNode node = new GossipNode(Shop.newCluster(), Duration.ofSeconds(30));
    private final Shop shop = new Shop(Shop.Setup.CAFFEINE, database, node);

    @AfterEach
    void stop() {
        shop.close();
    }

    @Test
    void aValueThatIsLoadedDuringAClearIsNotKept() {
        shop.prices.get("shoes", () -> {});
        AtomicBoolean isFirst = new AtomicBoolean(true);
        ((CaffeineCacheManager) shop.manager)
                .setCacheLoader(
                        key -> {
                            Integer price = database.get(key);
                            if (isFirst.getAndSet(false)) {
                                clearAndChangeInAnotherThread();
                            }
                            return price;
                        });

        shop.prices.get("shoes", () -> {});

        assertThat(shop.prices.get("shoes", () -> {})).isEqualTo(2);
    }

    private void clearAndChangeInAnotherThread() {
        Runnable work =
                () -> {
                    shop.cache().invalidate();
                    database.put("shoes", 2);
                };
        CompletableFuture.runAsync(work, task -> new Thread(task).start()).join();
    }
}
