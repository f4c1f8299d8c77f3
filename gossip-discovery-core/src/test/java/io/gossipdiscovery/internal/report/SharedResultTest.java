package io.gossipdiscovery.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SharedResultTest {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final List<CompletableFuture<String>> fetches = new ArrayList<>();
    private final SharedResult<String> shared = new SharedResult<>(() -> {
        fetches.add(new CompletableFuture<>());
        return fetches.get(fetches.size() - 1);
    });

    @Test
    void readersGetTheRecentResultWhileTheNextOneIsFetched() {
        assertThat(shared.get(0)).isSameAs(shared.get(2 * SECOND)).matches(it -> it.isPending(2 * SECOND));
        fetches.get(0).complete("first");

        assertThat(shared.get(3 * SECOND).now()).isEqualTo("first");
        assertThat(fetches).hasSize(2);
        fetches.get(1).complete("second");
        assertThat(shared.get(4 * SECOND).now()).isEqualTo("second");
        assertThat(fetches).hasSize(2);
    }

    @Test
    void anOldResultIsNotPassedOffAsRecent() {
        shared.get(0).result().complete("old");

        assertThat(shared.get(SharedResult.MAX_AGE.toNanos()).now()).isNull();
    }

    @Test
    void nobodyWaitsForAFetchThatIsStuck() {
        shared.get(0);
        long late = SharedResult.TIME_LIMIT.toNanos();

        assertThat(shared.get(late).isPending(late)).isFalse();
        assertThat(shared.get(100 * late).await(100 * late)).isNull();
        assertThat(fetches).hasSize(1);
    }

    @Test
    void aNodeThatCannotAskHasNoResult() {
        SharedResult<String> closed = new SharedResult<>(() -> {
            throw new IllegalStateException("closed");
        });

        assertThat(closed.get(0).await(0)).isNull();
    }
}
