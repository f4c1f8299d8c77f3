package io.gossipdiscovery.spring.internal.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;

class SupplierCacheTest {

    private static final long SECOND = SupplierCache.OTHER_CHANGES_NANOS;

    private CatalogSnapshot catalog = CatalogSnapshot.empty();
    private long now;
    private final SupplierCache cache =
            new SupplierCache("stock", () -> catalog, Duration.ofNanos(35 * SECOND), () -> now);

    @Test
    void aResultIsKeptForALimitedTime() {
        put("stock");
        now = 35 * SECOND - 1;
        assertThat(isCached()).isTrue();
        now++;
        assertThat(isCached()).isFalse();
    }

    @Test
    void aChangeCausesOneLookup() {
        put("stock");
        change("stock");
        assertThat(isCached()).isFalse();
        put("stock");

        now = 30 * SECOND;
        assertThat(isCached()).isTrue();
    }

    @Test
    void aLateResultFromBeforeAChangeExpiresSoon() {
        assertThat(isCached()).isFalse();
        change("stock");
        assertThat(isCached()).isFalse();
        now = 5;
        put("stock");
        now = 10;
        assertThat(isCached()).isFalse();
    }

    @Test
    void theRolloutOfAnotherServiceCausesOneLookupASecond() {
        int lookups = 0;
        for (; now < 60 * SECOND; now += SECOND / 50) {
            change("cart");
            if (!isCached()) {
                lookups++;
                put("Stock");
            }
        }
        assertThat(lookups).isEqualTo(60);
    }

    @Test
    void aResultWithInstancesOfAnotherServiceFollowsItsChangesAtOnce() {
        put("stock", "stock-canary");
        change("stock-canary");
        assertThat(isCached()).isFalse();
    }

    @Test
    void instancesThatTheSupplierHasMadeMayComeFromAnyService() {
        cache.getCache("").put("stock", List.of(new DefaultServiceInstance("1", "stock", "host", 80, false)));
        change("cart");
        assertThat(isCached()).isFalse();
    }

    private void put(String... services) {
        cache.getCache("")
                .put(
                        "stock",
                        Stream.of(services)
                                .map(it -> new GossipServiceInstance(Instance.of(it, "1", "host", 80)))
                                .toList());
    }

    private boolean isCached() {
        return cache.getCache("").get("stock") != null;
    }

    private void change(String service) {
        Instance next = Instance.of(service, "id-" + catalog.version(), "host", 80);
        NodeId node = new NodeId(Address.parse("10.0.0.1:7946"), 1);
        catalog = catalog.with(
                Map.of(service, List.of(new CatalogEntry(node, next, InstanceState.UP, true, false, false))));
    }
}
