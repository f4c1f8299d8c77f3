package io.gossipdiscovery.internal.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

class LostInstanceCheckTest {
    private static final CatalogEntry LOST =
            new CatalogEntry(
                    new NodeId(Address.of("10.0.0.1", 7946), 1),
                    MemberStatus.DEAD,
                    false,
                    Instance.of("stock", "stock-1", "10.0.0.1", 80));

    @ParameterizedTest
    @CsvSource({"1500, 1", "2500, 2"})
    void aCheckIsRepeatedOnlyIfThisProcessWasPaused(long firstMillis, int expectedChecks) {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        AtomicLong clock = new AtomicLong();
        AtomicInteger checks = new AtomicInteger();
        CompletableFuture<Integer> checksBeforeDrop = new CompletableFuture<>();
        LostInstanceCheck check =
                new LostInstanceCheck(
                        (instance, timeout) -> {
                            if (checks.incrementAndGet() == 1) {
                                clock.addAndGet(Duration.ofMillis(firstMillis).toNanos());
                            }
                            return false;
                        },
                        Runnable::run,
                        timer,
                        clock::get);
        try {
            timer.execute(() -> check.start(LOST, () -> checksBeforeDrop.complete(checks.get())));

            assertThat(checksBeforeDrop)
                    .succeedsWithin(Duration.ofSeconds(30))
                    .isEqualTo(expectedChecks);
        } finally {
            timer.shutdownNow();
        }
    }
}
