package io.gossipdiscovery.spring.internal.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ClientOutagesTest {
    private final ClientOutages outages = new ClientOutages();

    @Test
    void anOutageLastsWhileAServiceThatHadAnInstanceIsCalled() {
        outages.of("stock").found();
        for (int second = 10; second <= 100; second += 10) {
            outages.of("stock").missed(TimeUnit.SECONDS.toNanos(second));
            outages.of("junk").missed(TimeUnit.SECONDS.toNanos(second));
        }

        assertThat(at(100)).isEqualTo(Map.of("stock", Duration.ofSeconds(90)));
        assertThat(at(160)).isEmpty();
        outages.of("stock").found();
        assertThat(at(100)).isEmpty();
    }

    private Map<String, Duration> at(int second) {
        return outages.list(CatalogSnapshot.empty(), TimeUnit.SECONDS.toNanos(second));
    }
}
