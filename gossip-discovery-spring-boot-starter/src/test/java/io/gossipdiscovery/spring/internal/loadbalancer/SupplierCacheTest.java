package io.gossipdiscovery.spring.internal.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SupplierCacheTest {

    private List<String> catalog = List.of("a");
    private long now;
    private final SupplierCache cache = new SupplierCache(() -> catalog, Duration.ofNanos(1000), () -> now);

    @Test
    void aResultIsKeptForALimitedTime() {
        cache.getCache("").put("stock", catalog);
        now = 999;
        assertThat(cache.getCache("").get("stock")).isNotNull();
        now = 1000;
        assertThat(cache.getCache("").get("stock")).isNull();
    }

    @Test
    void aChangeEmptiesTheCacheAndALateResultFromBeforeItExpiresSoon() {
        cache.getCache("").put("stock", catalog);
        catalog = List.of("b");
        assertThat(cache.getCache("").get("stock")).isNull();

        now = 5;
        cache.getCache("").put("stock", List.of("a"));
        now = 10;
        assertThat(cache.getCache("").get("stock")).isNull();
    }
}
