package io.gossipdiscovery.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

class SharedResultTest {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final List<CompletableFuture<String>> fetches = new ArrayList<>();
    private final SharedResult<String> shared =
            new SharedResult<>(
                    () -> {
                        fetches.add(new CompletableFuture<>());
                        return fetches.get(fetches.size() - 1);
                    });

    @Test
    void readersGetTheRecentResultWhileTheNextOneIsFetched() {
        assertThat(shared.get(0)).isSameAs(shared.get(5 * SECOND)).isNotDone();
        fetches.get(0).complete("first");

        assertThat(shared.get(6 * SECOND)).isCompletedWithValue("first");
        assertThat(fetches).hasSize(2);
        fetches.get(1).complete("second");
        assertThat(shared.get(7 * SECOND)).isCompletedWithValue("second");
        assertThat(fetches).hasSize(2);
    }

    @Test
    void anOldResultIsNotPassedOffAsRecent() {
        shared.get(0).complete("old");

        assertThat(shared.get(SharedResult.MAX_AGE.toNanos())).isNotDone();
    }
}
